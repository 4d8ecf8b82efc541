/**
 * How much may be added to the logs of one room or one class. Together they have a greatest size, so that whoever reads
 * them soon has. Each person may add some of it at once, and more as time passes. Some of it is kept free for each who is there:
 * nobody can use up what the others need.
 */
import { refused, type Refused } from '../../wire/refusal.ts';
import type { HostDeps } from './deps.ts';
import { takeTokens, type TokenBucket } from './token-bucket.ts';

/** Who asks for what is added. Whoever does so for many has so many times as much. */
export interface Payer {
  readonly who: string;
  readonly times?: number;
}

export interface LogShares {
  /** In characters of JSON: the greatest size of all these logs together. */
  readonly most: number;
  /** What they have already. */
  readonly size: number;
  /** By who is there: nobody else, and all of them. Another one whenever somebody comes or leaves. */
  readonly people: () => ReadonlyMap<string, unknown>;
  /** How many may be there. */
  readonly places: number;
  /** Kept free from the beginning, in parts of the whole. */
  readonly kept?: Readonly<Record<string, number>>;
}

export class LogBudget {
  readonly #deps: Pick<HostDeps, 'clock' | 'limits'>;
  readonly #shares: LogShares;
  readonly #buckets = new Map<string, TokenBucket>();
  /** Of people who have left. Whoever comes next goes on with the latest: nobody has more by leaving and coming again. */
  readonly #left: TokenBucket[] = [];
  /** What is kept free for each, and has not been used. */
  readonly #kept: Map<string, number>;
  #people: ReadonlyMap<string, unknown> = new Map();
  #size: number;

  constructor(deps: Pick<HostDeps, 'clock' | 'limits'>, shares: LogShares) {
    this.#deps = deps;
    this.#shares = shares;
    this.#size = shares.size;
    const free = Math.max(0, shares.most - shares.size);
    this.#kept = new Map(Object.entries(shares.kept ?? {}).map(([who, part]) => [who, part * free]));
  }

  get size(): number {
    return this.#size;
  }

  /** `gathered`: what was added since the logs have grown last. */
  isFull(gathered: number): boolean {
    return this.#size + gathered >= this.#shares.most;
  }

  /** The logs have grown, whoever asked for it. */
  grow(size: number): void {
    this.#size += size;
  }

  /** Why this person can add nothing now, or null. The last thing that is added may go beyond: then they wait for longer. */
  refusal({ who, times = 1 }: Payer, gathered: number): Refused | null {
    this.#meet(gathered);
    const isOwn = (this.#kept.get(who) ?? 0) > 0;
    if (this.isFull(gathered) || (!isOwn && this.#freeForAll(gathered) <= 0)) return refused('log-full');
    const { limits, clock } = this.#deps;
    const perSecond = limits.logPerSecond * times;
    const bucket = this.#bucketOf(who, times);
    if (takeTokens(bucket, 0, clock.now(), perSecond, limits.logAtOnce * times)) return null;
    return refused('too-fast', { seconds: Math.ceil(-bucket.tokens / perSecond) });
  }

  pay({ who, times = 1 }: Payer, size: number): void {
    this.#bucketOf(who, times).tokens -= size;
    const kept = this.#kept.get(who);
    if (kept !== undefined) this.#kept.set(who, Math.max(0, kept - size));
  }

  #freeForAll(gathered: number): number {
    let free = this.#shares.most - this.#size - gathered;
    for (const kept of this.#kept.values()) free -= kept;
    return free;
  }

  /** Who has left needs nothing any more, and something is kept for whoever has come. */
  #meet(gathered: number): void {
    const before = this.#people;
    this.#people = this.#shares.people();
    if (this.#people === before) return;
    for (const who of before.keys()) {
      if (this.#people.has(who)) continue;
      const bucket = this.#buckets.get(who);
      if (bucket !== undefined) this.#left.push(bucket);
      this.#buckets.delete(who);
      this.#kept.delete(who);
    }
    for (const who of this.#people.keys()) {
      if (before.has(who)) continue;
      this.#kept.set(who, Math.max(0, this.#freeForAll(gathered)) / (2 * this.#shares.places));
      const bucket = this.#left.pop();
      if (bucket !== undefined) this.#buckets.set(who, bucket);
    }
  }

  #bucketOf(who: string, times: number): TokenBucket {
    const known = this.#buckets.get(who);
    if (known !== undefined) return known;
    const { limits, clock } = this.#deps;
    const bucket = { tokens: limits.logAtOnce * times, at: clock.now(), refusedInARow: 0 };
    this.#buckets.set(who, bucket);
    return bucket;
  }
}
