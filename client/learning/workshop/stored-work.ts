import * as v from 'valibot';
import { hasChoice, type DesignChoices, type Design } from '#shared/learning/puzzles/workshop.ts';

/** The line that the red army exploited, and whether it made the armies disagree or stopped them. */
const FAULT = v.object({ line: v.optional(v.string()), goal: v.picklist(['split', 'outage']) });
export type DesignFault = v.InferOutput<typeof FAULT>;

const WORK = v.object({
  /** Shuffles the choices. */
  seed: v.string(),
  draft: v.record(v.string(), v.string()),
  /** The lines that a hint filled in and the student hasn't changed since. */
  hinted: v.array(v.string()),
  isAided: v.boolean(),
  battles: v.pipe(v.number(), v.integer(), v.minValue(0)),
  /** The design that last faced the red army, as text. */
  faced: v.nullable(v.string()),
  /** How that design lost, once the student has seen it. */
  defeat: v.nullable(FAULT),
  isWon: v.boolean(),
});
export type SavedWork = Readonly<Omit<v.InferOutput<typeof WORK>, 'draft'> & { draft: Design }>;

export function blankSavedWork(): SavedWork {
  const seed = String(Math.random());
  return { seed, draft: {}, hinted: [], isAided: false, battles: 0, faced: null, defeat: null, isWon: false };
}

/** Null if the text holds no work with these choices. `isDone` is whether the course counts the task as finished. */
export function parseSavedWork(text: string, choices: DesignChoices, isDone: boolean): SavedWork | null {
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), WORK), text);
  if (!read.success) return null;
  const { draft, isWon } = read.output;
  const isValid = Object.entries(draft).every(([line, choice]) => hasChoice(choices, line, choice));
  // A student who has erased their progress starts afresh.
  return isValid && (isDone || !isWon) ? read.output : null;
}
