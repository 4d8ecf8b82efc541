/** The time limit of a whole check. It also ends a wait for an answer, so the check can still report its scores. */
import { ProgramError } from './program.ts';

export const timeLimitWords = (seconds: number): string => `The check reached its time limit of ${seconds} s.`;

export class TimeLimit {
  readonly #timer: NodeJS.Timeout | undefined;
  #error: ProgramError | null = null;
  #giveUp: (error: ProgramError) => void = () => undefined;

  /** Without `seconds`, there is no limit. */
  constructor(seconds?: number) {
    if (seconds === undefined) return;
    this.#timer = setTimeout(() => {
      this.#error = new ProgramError(timeLimitWords(seconds));
      this.#giveUp(this.#error);
    }, seconds * 1000).unref();
  }

  get isReached(): boolean {
    return this.#error !== null;
  }

  /** Calls must not overlap. */
  within<Result>(task: () => Promise<Result>): Promise<Result> {
    if (this.#error !== null) return Promise.reject(this.#error);
    return new Promise((resolve, reject) => {
      this.#giveUp = reject;
      task().then(resolve, reject);
    });
  }

  /** Removes the limit, so that a failure that has been found can still be explained. */
  lift(): void {
    clearTimeout(this.#timer);
    this.#error = null;
  }
}
