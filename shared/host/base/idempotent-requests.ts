/** Makes requests idempotent. A retry after a lost response gets the earlier response and does not run again. */
import type { Refused } from '../../wire/refusal.ts';
import type { Clock } from './clock.ts';

const CACHE_MS = 600_000;

export class IdempotentRequests<Answer extends object> {
  readonly #clock: Clock;
  readonly #answers = new Map<string, Promise<Answer | Refused>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** `key` identifies the caller and the request. A refused or failed request runs again on retry. */
  once(key: string, act: () => Promise<Answer | Refused>): Promise<Answer | Refused> {
    const known = this.#answers.get(key);
    if (known !== undefined) return known;
    const answering = act();
    this.#answers.set(key, answering);
    const forget = (): boolean => this.#answers.delete(key);
    answering.then((answer) => ('ok' in answer ? forget() : this.#clock.after(CACHE_MS, forget)), forget);
    return answering;
  }
}
