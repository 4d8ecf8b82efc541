/**
 * The write quota of one address, across all its rooms and classes. Opening a new room does not add quota. When it is
 * used up, each connection still has enough for one person. So writes by others block nobody.
 */
import type { Clock } from '#shared/host/base/clock.ts';
import { takeTokens, type TokenBucket } from '#shared/host/base/token-bucket.ts';
import type { Limits } from './limits.ts';

/** A connection can save up unused quota for this many seconds. */
const SAVED_SECONDS = 30;

export class WriteAllowance {
  readonly #limits: Limits;
  readonly #clock: Clock;
  readonly #byAddress = new Map<string, TokenBucket>();

  constructor(limits: Limits, clock: Clock) {
    this.#limits = limits;
    this.#clock = clock;
  }

  /** Creates a connection's own bucket. It starts one second in debt, so that reconnecting costs time. */
  newBucket(): TokenBucket {
    return { tokens: -this.#limits.connectionLogPerSecond, at: this.#clock.now(), refusedInARow: 0 };
  }

  /** The bucket to charge for the next request, or null if both are empty. An instructor's own holds `times` as much. */
  bucketFor(address: string, own: TokenBucket, times: number): TokenBucket | null {
    const { addressLogAtOnce, connectionLogPerSecond: pace } = this.#limits;
    const now = this.#clock.now();
    const shared = this.#byAddress.get(address) ?? { tokens: addressLogAtOnce, at: now, refusedInARow: 0 };
    this.#byAddress.set(address, shared);
    if (this.#refill(shared, now)) return shared;
    return takeTokens(own, 0, now, pace, pace * SAVED_SECONDS * times) ? own : null;
  }

  sweep(): void {
    for (const [address, bucket] of this.#byAddress) {
      this.#refill(bucket, this.#clock.now());
      if (bucket.tokens >= this.#limits.addressLogAtOnce) this.#byAddress.delete(address);
    }
  }

  #refill(bucket: TokenBucket, now: number): boolean {
    return takeTokens(bucket, 0, now, this.#limits.addressLogPerSecond, this.#limits.addressLogAtOnce);
  }
}
