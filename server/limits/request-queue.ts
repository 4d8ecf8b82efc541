/** The waiting requests of one connection. Their priority depends on their kind, and on whether a person could have sent so many. */
import type { Clock } from '#shared/host/base/clock.ts';
import { takeTokens, type TokenBucket } from '#shared/host/base/token-bucket.ts';
import type { RequestName } from '#shared/wire/schemas.ts';
import type { Limits } from './limits.ts';
import type { RateLimits } from './rate-limiters.ts';
import type { ConnectionLane, Priority } from './scheduler.ts';

/** Moves are cheap, and a quick program or a dragged slider sends many, so they never get background priority. */
const MOVES: ReadonlySet<RequestName> = new Set(['act', 'lead'] as const);
/** Costly requests, which hash a passphrase, or read or rewrite a whole class. */
const BULK: ReadonlySet<RequestName> = new Set([
  'openClass',
  'passphrase',
  'recover',
  'accountClasses',
  'roster',
  'links',
  'previewGrades',
  'sendGrades',
  'material',
  'deleteClass',
] as const);
/** A person seldom creates a room or a student, so each of these counts as several requests. */
const WEIGHTS: Readonly<Partial<Record<RequestName, number>>> = { open: 5, attempt: 5, attend: 5 };

/** A person's pace as a share of the rate limit, so that it rises when an operator raises that limit. */
const PERSON = { perSecond: 1 / 10, atOnce: 1 / 3 };
/** The bytes counted for each waiting request, in addition to its payload. */
const OVERHEAD_BYTES = 100;

interface Deps {
  readonly clock: Clock;
  readonly limits: Pick<Limits, 'requestsPerSecond' | 'requestsAtOnce' | 'waitingBytes'>;
  readonly rateLimits: Pick<RateLimits, 'scheduler' | 'floods'>;
}

export class RequestQueue {
  readonly #deps: Deps;
  readonly #lane: ConnectionLane;
  readonly #pace: TokenBucket;
  #bytes = 0;

  constructor(address: string, deps: Deps) {
    this.#deps = deps;
    this.#lane = { address, jobs: [] };
    this.#pace = { tokens: Infinity, at: deps.clock.now(), refusedInARow: 0 };
  }

  /** `factor` multiplies the pace that is allowed, and is above 1 for an instructor. Returns false if the queue is full. */
  add(name: RequestName, args: readonly unknown[], factor: number, serve: () => void): boolean {
    const { clock, limits, rateLimits } = this.#deps;
    // Most requests find the queue empty, and aren't worth measuring.
    const bytes = this.#lane.jobs.length === 0 ? 0 : sizeOf(args);
    if (this.#bytes + bytes > limits.waitingBytes) return false;
    this.#bytes += bytes;
    const perSecond = limits.requestsPerSecond * PERSON.perSecond;
    const weight = (WEIGHTS[name] ?? 1) / factor;
    const isPerson = takeTokens(this.#pace, weight, clock.now(), perSecond, limits.requestsAtOnce * PERSON.atOnce);
    const priority = priorityOf(name, isPerson);
    if (!isPerson && priority === 'background') void rateLimits.floods.count(this.#lane.address);
    if (this.#lane.jobs.length === 0) this.#lane.isInstructor = factor > 1;
    rateLimits.scheduler.add(this.#lane, priority, () => {
      // Time spent waiting in the queue earns no tokens, or a delayed flood would look as if it had slowed down.
      if (priority === 'background') this.#pace.at = clock.now();
      this.#bytes -= bytes;
      serve();
    });
    return true;
  }

  close(): void {
    this.#deps.rateLimits.scheduler.close(this.#lane);
  }
}

function priorityOf(name: RequestName, isPerson: boolean): Priority {
  if (MOVES.has(name)) return isPerson ? 'urgent' : 'normal';
  return isPerson && !BULK.has(name) ? 'normal' : 'background';
}

function sizeOf(args: readonly unknown[]): number {
  try {
    return OVERHEAD_BYTES + JSON.stringify(args).length;
  } catch {
    // The payload is nested too deeply for the stack.
    return Infinity;
  }
}
