/**
 * Allows a number of operations without delay, and queues the rest. It slows down clients that do too many. No client
 * is refused because of another client's operations.
 */
import { RateLimiterMemory } from 'rate-limiter-flexible';
import type { Clock } from '../../shared/host/base/clock.ts';
import { consume, TEN_MINUTES } from './consume-quota.ts';
import type { SharedGuessCounter } from './shared-guess-counter.ts';
import { ThrottleQueue, type Counts, type Guest } from './throttle-queue.ts';

export interface ThrottleOptions {
  /** Counted operations that skip the queue within ten minutes: per address, and in total. */
  readonly perAddress: number;
  readonly inAll: number;
  /** The same per connection, over its whole lifetime. */
  readonly perConnection: number;
  /** The pause after each queued operation that counts. */
  readonly pauseMs: number;
  /** Null if no other server shares the counts. */
  readonly together: SharedGuessCounter | null;
}

export class QueueingThrottle {
  readonly #options: ThrottleOptions;
  readonly #clock: Clock;
  readonly #byAddress: RateLimiterMemory;
  readonly #inAll: RateLimiterMemory;
  readonly #turns = new Map<string, ThrottleQueue>();

  constructor(options: ThrottleOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
    this.#byAddress = new RateLimiterMemory({ points: options.perAddress, duration: TEN_MINUTES });
    this.#inAll = new RateLimiterMemory({ points: options.inAll, duration: TEN_MINUTES });
  }

  /** Returns the result of `work`, or null if the guest has left. Each `kind` has its own counts and queue. */
  async run<Done>(
    guest: Guest,
    kind: string,
    work: () => Promise<Done>,
    counts: Counts<Done | null>,
  ): Promise<Done | null> {
    const here = `${kind} ${guest.address}`;
    // Counts before the work runs, so that concurrent requests each count.
    const few = (await consume(this.#byAddress, here)) === 0;
    // An address over its own limit does not consume the total quota.
    const free = few && (await consume(this.#inAll, kind)) === 0;
    let isCounted = false;
    try {
      const done =
        free && guest.counted <= this.#options.perConnection
          ? await work()
          : await this.#turnsFor(kind).take(guest, work, counts);
      isCounted = counts(done);
      return done;
    } finally {
      if (!isCounted) {
        await this.#byAddress.reward(here);
        if (few) await this.#inAll.reward(kind);
      } else {
        void this.#learn(this.#byAddress, here);
        if (few) void this.#learn(this.#inAll, kind);
      }
    }
  }

  /** Adds to the shared count, and raises the local count to the total of all servers. */
  async #learn(limiter: RateLimiterMemory, key: string): Promise<void> {
    const all = (await this.#options.together?.(key)) ?? 0;
    const own = (await limiter.get(key))?.consumedPoints ?? 0;
    if (all > own) await limiter.penalty(key, all - own);
  }

  #turnsFor(kind: string): ThrottleQueue {
    const turns = this.#turns.get(kind) ?? new ThrottleQueue(this.#clock, this.#options.pauseMs);
    this.#turns.set(kind, turns);
    return turns;
  }
}
