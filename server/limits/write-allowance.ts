/**
 * What one address may write, in all its rooms and classes together. A new room brings no more of it.
 * Once it is used up, each connection still has what a person needs: nobody is stopped by what others write.
 */
import type { Clock } from '../../shared/host/base/clock.ts';
import { takeTokens, type TokenBucket } from '../../shared/host/base/token-bucket.ts';
import type { Limits } from './limits.ts';

/** For so many seconds a connection saves what it does not use. */
const SAVED_SECONDS = 30;

export class WriteAllowance {
  readonly #limits: Limits;
  readonly #clock: Clock;
  readonly #byAddress = new Map<string, TokenBucket>();

  constructor(limits: Limits, clock: Clock) {
    this.#limits = limits;
    this.#clock = clock;
  }

  /** A connection's own. It owes its first second, so that connecting anew takes time. */
  newBucket(): TokenBucket {
    return { tokens: -this.#limits.connectionLogPerSecond, at: this.#clock.now(), refusedInARow: 0 };
  }

  /** What pays for the next request; null where both are used up. An instructor saves so many `times` as much. */
  bucketFor(address: string, own: TokenBucket, times: number): TokenBucket | null {
    const { addressLogAtOnce, connectionLogPerSecond: pace } = this.#limits;
    const now = this.#clock.now();
    const shared = this.#byAddress.get(address) ?? { tokens: addressLogAtOnce, at: now, refusedInARow: 0 };
    this.#byAddress.set(address, shared);
    if (this.#refill(shared, now)) return shared;
    return takeTokens(own, 0, now, pace, pace * SAVED_SECONDS * times) ? own : null;
  }

  /** Forgets the addresses that have everything again. */
  sweep(): void {
    for (const [address, bucket] of this.#byAddress) {
      this.#refill(bucket, this.#clock.now());
      if (bucket.tokens >= this.#limits.addressLogAtOnce) this.#byAddress.delete(address);
    }
  }

  /** Whether it has something left. */
  #refill(bucket: TokenBucket, now: number): boolean {
    return takeTokens(bucket, 0, now, this.#limits.addressLogPerSecond, this.#limits.addressLogAtOnce);
  }
}
