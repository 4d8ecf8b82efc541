/**
 * Some things may be done so often at once, and after that in turns. Whoever does them too often is slowed, and all others are
 * not: nobody is refused for what somebody else has done.
 */
import { RateLimiterMemory } from 'rate-limiter-flexible';
import type { Clock } from '../../shared/host/base/clock.ts';
import { consume, TEN_MINUTES } from './consume-quota.ts';
import type { SharedGuessCounter } from './shared-guess-counter.ts';
import { ThrottleQueue, type Counts, type Guest } from './throttle-queue.ts';

export interface ThrottleOptions {
  /** What counts within ten minutes and needs no turn: of one address, and of all. */
  readonly perAddress: number;
  readonly inAll: number;
  /** The same of one connection, for as long as it lasts. */
  readonly perConnection: number;
  /** After what has had a turn and counts. */
  readonly pauseMs: number;
  /** Null: nobody else counts. */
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

  /** What `work` gives; null where the guest has left. `kind`: each has its own counts and turns. */
  async run<Done>(
    guest: Guest,
    kind: string,
    work: () => Promise<Done>,
    counts: Counts<Done | null>,
  ): Promise<Done | null> {
    const here = `${kind} ${guest.address}`;
    // Counted before it is done: many at once are not one.
    const few = (await consume(this.#byAddress, here)) === 0;
    // An address that has done too much uses up nothing that others have.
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

  /** What other servers have counted is as good as counted here. */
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
