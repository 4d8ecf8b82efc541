/** The plan by the clock. */
import type { PlanView } from '../../../shared/wire/class-view.ts';

const MINUTE_MS = 60_000;

/** Of this step, in milliseconds; below 0 once it is over its time, null where it has none or the class has not begun. */
export function timeLeft({ steps, at, elapsed }: PlanView, since: number): number | null {
  const minutes = steps[at]?.minutes ?? null;
  return minutes === null || elapsed === null ? null : minutes * MINUTE_MS - elapsed - since;
}

/**
 * When each step begins, in milliseconds since 1970: those to come one after the other, from now on at the earliest. Null for
 * what is over, and after a step without an end. `since`: for how long `plan` has been here.
 */
export function startTimes(plan: PlanView, since: number, now: number): readonly (number | null)[] {
  const { steps, at, elapsed } = plan;
  let next: number | null = elapsed === null ? now : now - elapsed - since;
  return steps.map(({ minutes }, i) => {
    if (i < at) return null;
    const begins = next;
    next = begins === null || minutes === null ? null : Math.max(now, begins + minutes * MINUTE_MS);
    return begins;
  });
}

/** m:ss, as clocks count down. */
export function formatMinutes(milliseconds: number): string {
  const seconds = Math.ceil(milliseconds / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
