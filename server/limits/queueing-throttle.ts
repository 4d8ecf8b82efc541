/** Allows each client some operations without delay, and queues the rest. No client is refused because of another. */
import { RateLimiterMemory } from 'rate-limiter-flexible';
import type { Clock } from '#shared/host/base/clock.ts';
import { consumeQuota, TEN_MINUTES_S } from './consume-quota.ts';
import type { SharedGuessCounter } from './shared-guess-counter.ts';

export interface Client {
  /** The client's address, as the rate limits group it. */
  readonly address: string;
  /** The number of this connection's counted operations, including pending ones that may count. */
  readonly counted: number;
  readonly gone: boolean;
}

/** Whether a result counts against the limit, such as a wrong guess or an opened room. */
export type CountsAgainstLimit<Done> = (done: Done) => boolean;

export interface ThrottleOptions {
  /** Counted operations that skip the queue within ten minutes: per address, and in total. */
  readonly perAddress: number;
  readonly inAll: number;
  /** The same per connection, over its whole lifetime. */
  readonly perConnection: number;
  /** The pause after each queued operation that counts. */
  readonly pauseMs: number;
  readonly sharedCounter: SharedGuessCounter | null;
}

export class QueueingThrottle {
  readonly #options: ThrottleOptions;
  readonly #clock: Clock;
  readonly #byAddress: RateLimiterMemory;
  readonly #inAll: RateLimiterMemory;
  readonly #queues = new Map<string, ThrottleQueue>();

  constructor(options: ThrottleOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
    this.#byAddress = new RateLimiterMemory({ points: options.perAddress, duration: TEN_MINUTES_S });
    this.#inAll = new RateLimiterMemory({ points: options.inAll, duration: TEN_MINUTES_S });
  }

  /** Returns the result of `work`, or null if the client has left. Each `kind` has its own counts and queue. */
  async run<Done>(
    client: Client,
    kind: string,
    work: () => Promise<Done>,
    counts: CountsAgainstLimit<Done | null>,
  ): Promise<Done | null> {
    const key = `${kind} ${client.address}`;
    // Counts before the work runs, so that concurrent requests each count.
    const isAddressUnder = (await consumeQuota(this.#byAddress, key)) === 0;
    // An address over its own limit does not consume the total quota.
    const isUnder = isAddressUnder && (await consumeQuota(this.#inAll, kind)) === 0;
    let isCounted = false;
    try {
      const done =
        isUnder && client.counted <= this.#options.perConnection
          ? await work()
          : await this.#queueFor(kind).take(client, work, counts);
      isCounted = counts(done);
      return done;
    } finally {
      if (!isCounted) {
        await this.#byAddress.reward(key);
        if (isAddressUnder) await this.#inAll.reward(kind);
      } else {
        void this.#syncCount(this.#byAddress, key);
        if (isAddressUnder) void this.#syncCount(this.#inAll, kind);
      }
    }
  }

  /** Adds to the shared count, and raises the local count to the total of all servers. */
  async #syncCount(limiter: RateLimiterMemory, key: string): Promise<void> {
    const all = (await this.#options.sharedCounter?.(key)) ?? 0;
    const own = (await limiter.get(key))?.consumedPoints ?? 0;
    if (all > own) await limiter.penalty(key, all - own);
  }

  #queueFor(kind: string): ThrottleQueue {
    const queue = this.#queues.get(kind) ?? new ThrottleQueue(this.#clock, this.#options.pauseMs);
    this.#queues.set(kind, queue);
    return queue;
  }
}

interface Waiting {
  readonly client: Client;
  readonly resolve: (hasTurn: boolean) => void;
}

/**
 * Runs operations one at a time once they exceed a limit. The queue pauses after each operation that counts. Other
 * operations, such as a correct guess, add no pause. So counted operations stay slow however many clients ask, and the
 * others soon get their turn.
 */
export class ThrottleQueue {
  readonly #clock: Clock;
  readonly #pauseMs: number;
  /** Waiting clients, by address. The first address has the next turn. */
  readonly #lines = new Map<string, Waiting[]>();
  #isBusy = false;

  constructor(clock: Clock, pauseMs: number) {
    this.#clock = clock;
    this.#pauseMs = pauseMs;
  }

  async take<Done>(client: Client, work: () => Promise<Done>, counts: CountsAgainstLimit<Done>): Promise<Done | null> {
    if (this.#isBusy && !(await this.#wait(client))) return null;
    this.#isBusy = true;
    let isCounted = false;
    try {
      // Nobody would read the answer.
      if (client.gone) return null;
      const done = await work();
      isCounted = counts(done);
      return done;
    } finally {
      if (isCounted) this.#pause(client.address);
      else this.#next();
    }
  }

  #wait(client: Client): Promise<boolean> {
    return new Promise((resolve) => {
      const line = this.#lines.get(client.address) ?? [];
      line.push({ client, resolve });
      this.#lines.set(client.address, line);
    });
  }

  #pause(address: string): void {
    const line = this.#lines.get(address);
    if (line !== undefined) {
      this.#lines.delete(address);
      this.#lines.set(address, line);
    }
    this.#clock.after(this.#pauseMs, () => {
      this.#next();
    });
  }

  /** Within one address, the connection with the lowest count goes first. */
  #next(): void {
    const [first] = this.#lines;
    this.#isBusy = first !== undefined;
    if (first === undefined) return;
    const [address, line] = first;
    const next = line.reduce((best, one) => (one.client.counted < best.client.counted ? one : best));
    // Removes disconnected clients. Otherwise they would stay queued as long as others go first.
    const others = line.filter((one) => one !== next);
    for (const { client, resolve } of others) if (client.gone) resolve(false);
    const rest = others.filter(({ client }) => !client.gone);
    if (rest.length === 0) this.#lines.delete(address);
    else this.#lines.set(address, rest);
    next.resolve(true);
  }
}
