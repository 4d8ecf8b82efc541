/**
 * Shrinking a game runs into the same endless loop dozens of times. So once a program has used up the whole limit on one
 * type of input, it gets less time for that type. A program that has never hung always gets the whole limit.
 */
const SHARE_OF_LIMIT = 1 / 20;
const TIMES_SLOWEST = 5;

export class HangTracker {
  /** What was said about the first hang, by the type of input. */
  readonly advice = new Map<string, string>();
  #slowest = 0;

  /** Records how long an answer took. The slowest so far sets the reduced timeout, so a slow program isn't cut off. */
  noteAnswer(milliseconds: number): void {
    this.#slowest = Math.max(this.#slowest, milliseconds);
  }

  waitFor(type: string, limit: number): number {
    return this.advice.has(type)
      ? Math.min(limit, Math.max(limit * SHARE_OF_LIMIT, this.#slowest * TIMES_SLOWEST))
      : limit;
  }
}
