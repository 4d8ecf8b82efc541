/** A student's work on one task, and the form in which the browser stores it. */
import * as v from 'valibot';
import { CHOICES, LINES, readDesign, TEXTBOOK, writeDesign } from '../../../shared/paxos/puzzles/design.ts';
import { choicesIn, linesIn, nearestAnswer, type Draft, type Task } from './tasks.ts';

const WORK = v.object({
  /** Shuffles the choices. */
  seed: v.string(),
  draft: v.record(v.picklist(LINES), v.string()),
  /** The lines that still say what a hint wrote. */
  hinted: v.array(v.picklist(LINES)),
  isAided: v.boolean(),
  battles: v.pipe(v.number(), v.integer(), v.minValue(0)),
  /** The design that last faced the red army, as text. */
  faced: v.nullable(v.string()),
  /** How that design lost, once the student has seen it. */
  defeat: v.nullable(v.object({ line: v.optional(v.picklist(LINES)), goal: v.picklist(['split', 'outage']) })),
  isWon: v.boolean(),
});
export type Work = Readonly<Omit<v.InferOutput<typeof WORK>, 'draft'> & { draft: Draft }>;

export function blankWork(): Work {
  const seed = String(Math.random());
  return { seed, draft: {}, hinted: [], isAided: false, battles: 0, faced: null, defeat: null, isWon: false };
}

/** Null if the text holds no work on this task. `isDone` is whether the course counts the task as finished. */
export function readWork(text: string, task: Task, isDone: boolean): Work | null {
  const read = v.safeParse(v.pipe(v.string(), v.parseJson(), WORK), text);
  if (!read.success) return readEarlierWork(text, task, isDone);
  const { draft, isWon } = read.output;
  const choices: Partial<Record<string, readonly string[]>> = choicesIn(task);
  const isValid = Object.entries(draft).every(([line, choice]) => choices[line]?.includes(choice));
  // A student who has erased their progress starts afresh.
  return isValid && (isDone || !isWon) ? { ...read.output, draft: draft as Draft } : null;
}

/** The faulty design with which earlier releases opened the finale. */
const EARLIER_START = 'numbers=shared,ask=3,value=own,raise=no';

/** Earlier releases stored `SEED BATTLES AIDED DESIGN`, even if the student had only looked at the starting design. */
function readEarlierWork(stored: string, task: Task, isDone: boolean): Work | null {
  const [, count = '', aided, text] = stored.split(' ');
  if (text === undefined) return null;
  const { design, faults } = readDesign(text, CHOICES);
  const battles = Math.max(0, Number.parseInt(count) || 0);
  const start = writeDesign({ ...TEXTBOOK, ...task.locked }) || EARLIER_START;
  const breaksLock = writeDesign({ ...design, ...task.locked }) !== writeDesign(design);
  if (faults.length > 0 || breaksLock || (battles === 0 && text === start)) return null;
  const draft: Draft = Object.fromEntries(linesIn(task).map((line) => [line, design[line]]));
  const isWon = isDone && battles > 0 && nearestAnswer(task, draft).differing.length === 0;
  return { ...blankWork(), draft, battles, isAided: aided === 'aided', isWon };
}
