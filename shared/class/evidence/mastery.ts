/** The rules of homework that goes on until each concept is mastered. */
import type { Concept } from '../../learning/questions/concepts.ts';
import type { Evidence } from './evidence.ts';
import type { QuizEntry } from '../base/questions.ts';
import { DAY_MS } from '../base/calendar-day.ts';

/** Bounds the log. The limit is per day, so that nobody is kept from finishing. */
const MAX_A_DAY = 100;

/**
 * The wait after a wrong answer. Each mistake in the latest `among` answers adds `shared` divided by the number of
 * concepts, because guessing pays more with few concepts, but at least `least`. The total is capped at `most`.
 */
const MISTAKE_MS = { shared: 20_000, least: 3000, among: 12, most: 45_000 };

export interface Mastery {
  readonly inARow: number;
  /** Each concept's current run of right answers. It is mastered at `inARow`, and isn't asked about after that. */
  readonly runs: Readonly<Record<Concept, number>>;
}

/** The runs that a merged student has brought from another worksheet. They replace this one's, which had `after` answers. */
export interface CarriedRuns {
  readonly after: number;
  readonly runs: Mastery['runs'];
}

export function masteryOf(
  concepts: readonly Concept[],
  inARow: number,
  answers: readonly Evidence[],
  carried?: CarriedRuns,
): Mastery {
  const runs = Object.fromEntries(concepts.map((concept) => [concept, carried?.runs[concept] ?? 0]));
  for (const { concept, right } of carried ? answers.slice(carried.after) : answers) {
    // A question may have been open when a merge mastered its concept.
    if (concept !== null && runs[concept] !== inARow) runs[concept] = right ? (runs[concept] ?? 0) + 1 : 0;
  }
  return { inARow, runs };
}

export function masteredIn({ inARow, runs }: Mastery): readonly Concept[] {
  return Object.keys(runs).filter((concept) => runs[concept] === inARow);
}

export function questionsLeft({ inARow, runs }: Mastery): number {
  return Object.values(runs).reduce((sum, run) => sum + inARow - run, 0);
}

/** The concepts take turns, so that one which is too hard doesn't keep the student from the others. */
export function conceptAfter({ inARow, runs }: Mastery, last: Concept | undefined): Concept | undefined {
  const concepts = Object.keys(runs);
  const from = concepts.indexOf(last ?? '') + 1;
  return [...concepts.slice(from), ...concepts.slice(0, from)].find((concept) => runs[concept] !== inARow);
}

/**
 * The milliseconds until the next question may be posed. The wait after a mistake runs from when its question appeared, so a
 * student who thinks and reads the explanation hardly meets it, while one who guesses gets few tries.
 */
export function waitAfterMistake(
  { runs }: Mastery,
  posed: readonly QuizEntry[],
  answers: readonly Evidence[],
  now: number,
): number {
  if (answers.at(-1)?.right !== false || answers.length < posed.length) return 0;
  const mistakes = answers.slice(-MISTAKE_MS.among).filter(({ right }) => !right).length;
  const each = Math.max(MISTAKE_MS.least, MISTAKE_MS.shared / Object.keys(runs).length);
  const least = Math.min(MISTAKE_MS.most, Math.round(mistakes * each));
  return Math.max(0, least - Math.max(0, now - (posed.at(-1)?.at ?? 0)));
}

export function waitForTomorrow(posed: readonly QuizEntry[], now: number): number {
  return Math.max(0, (posed.at(-MAX_A_DAY)?.at ?? -Infinity) + DAY_MS - now);
}
