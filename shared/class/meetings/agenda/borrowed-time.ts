/** A discussion that is added to a prepared agenda borrows its time from the other steps, so that the meeting keeps its length. */
import { AGENDA_LIMITS, minutesOf, momentsOfStep, stepId, type DiscussStep, type StoredStep } from './agenda.ts';
import { traitsOf } from './step-traits.ts';

/** A question takes a tenth of the meeting, within these bounds. */
const MINUTES = { least: 2, most: 4 };

interface Borrowing<Step> {
  readonly steps: readonly Step[];
  /** Null if the steps had no time to spare, as in a meeting without time limits. */
  readonly minutes: number | null;
  readonly borrowed: NonNullable<DiscussStep['borrowed']>;
}

/** Takes the time for `questions` from the steps after step `at`, a minute at a time from whichever is longest. */
export function borrowTime<Step extends StoredStep>(
  before: readonly Step[],
  at: number,
  questions: number,
): Borrowing<Step> {
  const each = Math.max(MINUTES.least, Math.min(MINUTES.most, Math.round(minutesOf(before) / 10)));
  const lenders: string[] = [];
  let steps = before;
  while (lenders.length < each * questions) {
    const index = longestAfter(steps, at);
    if (index === -1 || steps[index]?.minutes === 1) break;
    steps = lengthened(steps, index, -1);
    lenders.push(stepId({ steps, at: index }));
  }
  const borrowed = [...new Set(lenders)].map((step) => ({
    step,
    minutes: lenders.filter((one) => one === step).length,
  }));
  return { steps, minutes: lenders.length || null, borrowed };
}

/**
 * Removes a step. If it borrowed its time, that goes back to the lenders. What no lender is left for goes to the longest
 * step, because the agenda may have been edited since.
 */
export function withoutStep<Step extends StoredStep>(before: readonly Step[], index: number): readonly Step[] {
  const removed: StoredStep | undefined = before[index];
  let steps: readonly Step[] = before.toSpliced(index, 1);
  if (removed === undefined || !('borrowed' in removed)) return steps;
  let left = removed.minutes ?? 0;
  for (const { step, minutes } of removed.borrowed) {
    const lender = steps.findIndex((one) => one.id === step && one.minutes !== null);
    const returned = lender === -1 ? 0 : Math.min(left, minutes);
    steps = lengthened(steps, lender, returned);
    left -= returned;
  }
  return lengthened(steps, longestAfter(steps, 0), left);
}

/** A debrief is about one class's games in one week, so it stays out of files, copies and the next meeting. */
export function withoutDebriefs<Step extends StoredStep>(steps: readonly Step[]): readonly Step[] {
  const index = steps.findIndex((step) => momentsOfStep(step).length > 0);
  return index === -1 ? steps : withoutDebriefs(withoutStep(steps, index));
}

/** -1 if none has a time limit. The exit ticket is left alone, because its minutes set its number of questions. */
function longestAfter(steps: readonly StoredStep[], at: number): number {
  const lengths = steps.map((step, index) => (index <= at || traitsOf(step).ticket === 'open' ? 0 : minutesOf([step])));
  return lengths.indexOf(Math.max(1, ...lengths));
}

function lengthened<Step extends StoredStep>(steps: readonly Step[], index: number, by: number): readonly Step[] {
  return steps.map((step, at) =>
    at === index ? { ...step, minutes: Math.min(AGENDA_LIMITS.minutes, minutesOf([step]) + by) } : step,
  );
}
