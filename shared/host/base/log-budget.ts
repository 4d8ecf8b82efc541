/**
 * Limits the growth of the logs of one room or class. Their total size is capped, so that they load quickly. Each
 * person has a rate limit with a burst allowance. Each person present also has a reserved share, which nobody else can
 * use up.
 */
import { refused, type Refused } from '../../wire/refusal.ts';
import type { HostDeps } from './deps.ts';
import { takeTokens, type TokenBucket } from './token-bucket.ts';

/** The person charged for an append. `times` multiplies the rate limit of a person who acts for many. */
export interface BudgetPayer {
  readonly who: string;
  readonly times?: number;
  /** Only the rate limit applies, so the append works even if the logs are full. */
  readonly isEssential?: boolean;
}

export interface LogBudgetOptions {
  /** In characters of JSON: the greatest size of all these logs together. */
  readonly most: number;
  readonly size: number;
  /** Keyed by exactly the people present. It is a new map whenever somebody joins or leaves. */
  readonly people: () => ReadonlyMap<string, unknown>;
  /** The maximum number of people. */
  readonly capacity: number;
  /** Shares reserved from the start, as fractions of the whole. */
  readonly kept?: Readonly<Record<string, number>>;
}

export class LogBudget {
  readonly #deps: Pick<HostDeps, 'clock' | 'limits'>;
  readonly #shares: LogBudgetOptions;
  readonly #buckets = new Map<string, TokenBucket>();
  /** The buckets of people who have left. The next newcomer inherits the latest, so rejoining gains nothing. */
  readonly #left: TokenBucket[] = [];
  /** The unused part of each payer's reserved share. */
  readonly #reserved = new Map<string, number>();
  #people: ReadonlyMap<string, unknown> = new Map();
  #size = 0;

  constructor(deps: Pick<HostDeps, 'clock' | 'limits'>, shares: LogBudgetOptions) {
    this.#deps = deps;
    this.#shares = shares;
    this.restart(shares.size);
  }

  /** Resets the budget to this log size, and divides the free space into shares. */
  restart(size: number): void {
    const { most, kept = {}, capacity } = this.#shares;
    this.#size = size;
    this.#reserved.clear();
    for (const [who, part] of Object.entries(kept)) this.#reserved.set(who, part * Math.max(0, most - size));
    const share = Math.max(0, this.#unreserved(0)) / (2 * capacity);
    for (const who of this.#people.keys()) this.#reserved.set(who, share);
  }

  get size(): number {
    return this.#size;
  }

  /** `gathered` is the number of characters added since the last call of `grow`. */
  isFull(gathered: number): boolean {
    return this.#size + gathered >= this.#shares.most;
  }

  grow(size: number): void {
    this.#size += size;
  }

  /** Why this payer cannot append now, or null. The last append may exceed the limit. The payer then waits longer. */
  refusal({ who, times = 1, isEssential = false }: BudgetPayer, gathered: number): Refused | null {
    this.#syncPeople(gathered);
    const hasReserve = (this.#reserved.get(who) ?? 0) > 0;
    const isFull = this.isFull(gathered) || (!hasReserve && this.#unreserved(gathered) <= 0);
    if (isFull && !isEssential) return refused('log-full');
    const { limits, clock } = this.#deps;
    const perSecond = limits.logPerSecond * times;
    const bucket = this.#bucketOf(who, times);
    if (takeTokens(bucket, 0, clock.now(), perSecond, limits.logAtOnce * times)) return null;
    return refused('too-fast', { seconds: Math.ceil(-bucket.tokens / perSecond) });
  }

  pay({ who, times = 1 }: BudgetPayer, size: number): void {
    this.#bucketOf(who, times).tokens -= size;
    const kept = this.#reserved.get(who);
    if (kept !== undefined) this.#reserved.set(who, Math.max(0, kept - size));
  }

  #unreserved(gathered: number): number {
    let free = this.#shares.most - this.#size - gathered;
    for (const kept of this.#reserved.values()) free -= kept;
    return free;
  }

  /** Releases the shares of people who have left, and reserves shares for newcomers. */
  #syncPeople(gathered: number): void {
    const before = this.#people;
    this.#people = this.#shares.people();
    if (this.#people === before) return;
    for (const who of before.keys()) {
      if (this.#people.has(who)) continue;
      const bucket = this.#buckets.get(who);
      if (bucket !== undefined) this.#left.push(bucket);
      this.#buckets.delete(who);
      this.#reserved.delete(who);
    }
    for (const who of this.#people.keys()) {
      if (before.has(who)) continue;
      this.#reserved.set(who, Math.max(0, this.#unreserved(gathered)) / (2 * this.#shares.capacity));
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
