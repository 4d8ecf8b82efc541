/** Tracks the codes in use at each address. Such a code is unlikely to be a guess there, so it skips the queue. */
import type { Clock } from '../../shared/host/base/clock.ts';

/** A code stays known this long after its last use, so that a page can reconnect. */
const LINGER_MS = 60_000;

export class GuessLimitExemptions {
  readonly #clock: Clock;
  /** By address and code: how many connections use it. */
  readonly #users = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  has(address: string, code: string): boolean {
    return this.#users.has(`${address} ${code}`);
  }

  add(address: string, code: string): void {
    this.#count(`${address} ${code}`, 1);
  }

  release(address: string, code: string): void {
    const key = `${address} ${code}`;
    if (this.#users.get(key) === 1)
      this.#clock.after(LINGER_MS, () => {
        this.#count(key, -1);
      });
    else this.#count(key, -1);
  }

  #count(key: string, change: number): void {
    const users = (this.#users.get(key) ?? 0) + change;
    if (users > 0) this.#users.set(key, users);
    else this.#users.delete(key);
  }
}
