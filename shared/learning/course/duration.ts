/** How long an item of the course takes. The rates are estimates, and haven't been measured with students. */

/** What a student who makes no mistakes presses, reads and watches. */
export interface EffortCounts {
  readonly presses: number;
  readonly words: number;
  readonly filmSeconds: number;
}

const WORDS_PER_MINUTE = 200;
const SECONDS_PER_PRESS = 5;
/** The factor that allows for a student's mistakes. */
const DETOURS = 1.25;

export function minutesFor({ presses, words, filmSeconds }: EffortCounts): number {
  const minutes = words / WORDS_PER_MINUTE + (presses * SECONDS_PER_PRESS + filmSeconds) / 60;
  return Math.max(1, Math.round(minutes * DETOURS));
}
