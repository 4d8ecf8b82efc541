/** Rate limiters against guessing and flooding. They count wrong guesses and opened rooms, among other things. */
import { RateLimiterMemory } from 'rate-limiter-flexible';
import type { Clock } from '#shared/host/base/clock.ts';
import { secondsUntilQuota, consumeQuota, TEN_MINUTES_S } from './consume-quota.ts';
import type { SharedGuessCounter } from './shared-guess-counter.ts';
import type { Limits } from './limits.ts';
import { QueueingThrottle } from './queueing-throttle.ts';
import { Scheduler } from './scheduler.ts';
import { WriteAllowance } from './write-allowance.ts';

const MINUTE = 60;
/** One address may send this many games of the maximum size within this many seconds. */
const FORKS_AT_ONCE = 4;
const FORKS_SECONDS = 10;
/** An address is flooding once this many of its requests in a minute have been too quick for a person. */
const FLOOD = 10;
const UNLIMITED = Number.MAX_SAFE_INTEGER;

export interface RateLimits {
  readonly scheduler: Scheduler;
  /** Counts a new connection. Returns 0 unless the address has opened too many. */
  readonly handshake: (address: string) => Promise<number>;
  /** Requests, other than moves, that were too quick for a person. */
  readonly floods: SuccessLimiter;
  readonly codes: QueueingThrottle;
  readonly known: KnownCodes;
  /** For class passphrases and the server password. People choose these, so the limit is stricter. */
  readonly passphrases: QueueingThrottle;
  /** For opening rooms, classes and assignment attempts. */
  readonly openings: QueueingThrottle;
  readonly writes: WriteAllowance;
  readonly forks: SuccessLimiter;
  /**
   * Seconds until this address may send this many bytes of forks. A result of 0 means that the bytes were counted.
   * Reading a large fork is the costliest request, so an address that is flooding gets a smaller quota.
   */
  readonly sendFork: (address: string, bytes: number) => Promise<number>;
  /** The same for pictures. */
  readonly sendPicture: (address: string, bytes: number) => Promise<number>;
  /** Replay links that an address requests, and replay links that it opens. */
  readonly linksMade: SuccessLimiter;
  readonly linksOpened: SuccessLimiter;
  /** Joins per room and address, and arrivals per class and address. */
  readonly joins: SuccessLimiter;
  readonly arrivals: SuccessLimiter;
}

/** Counts only successful operations. A refused request does not consume the quota of others. */
export interface SuccessLimiter {
  /** Seconds until one more may be done; 0 when it may. */
  readonly waitFor: (...where: readonly string[]) => Promise<number>;
  readonly count: (...where: readonly string[]) => Promise<unknown>;
}

/** `sharedCounter`: counts wrong guesses together with other servers. */
export function newRateLimits(
  limits: Limits,
  clock: Clock,
  sharedCounter: SharedGuessCounter | null = null,
): RateLimits {
  const counterFor = (name: string) => sharedCounter && ((key: string) => sharedCounter(`${name} ${key}`));
  const sent = new RateLimiterMemory({ points: FORKS_AT_ONCE * limits.forkBytes, duration: FORKS_SECONDS });
  const pictures = new RateLimiterMemory({ points: limits.pictureBytesPerAddress, duration: TEN_MINUTES_S });
  const handshakes = new RateLimiterMemory({ points: limits.handshakesPerAddress, duration: MINUTE });
  const floods = tally(FLOOD, MINUTE);
  const codes = {
    perAddress: limits.missesPerAddress,
    inAll: limits.missesInAll,
    perConnection: limits.missesPerSocket,
    pauseMs: limits.missMs,
    sharedCounter: counterFor('code'),
  };
  const passphrases = {
    perAddress: limits.passphrasesPerAddress,
    inAll: UNLIMITED,
    perConnection: UNLIMITED,
    pauseMs: limits.passphraseMs,
    sharedCounter: counterFor('passphrase'),
  };
  const openings = {
    perAddress: limits.roomsPerAddress,
    inAll: UNLIMITED,
    perConnection: limits.roomsPerConnection,
    pauseMs: limits.roomMs,
    sharedCounter: null,
  };
  return {
    scheduler: new Scheduler(clock, limits.busyShare),
    handshake: (address) => consumeQuota(handshakes, address),
    floods,
    codes: new QueueingThrottle(codes, clock),
    known: new KnownCodes(clock),
    passphrases: new QueueingThrottle(passphrases, clock),
    openings: new QueueingThrottle(openings, clock),
    writes: new WriteAllowance(limits, clock),
    forks: tally(limits.roomsPerAddress, TEN_MINUTES_S),
    sendFork: async (address, bytes) =>
      consumeQuota(sent, address, (await floods.waitFor(address)) > 0 ? FORKS_AT_ONCE * bytes : bytes),
    sendPicture: (address, bytes) => consumeQuota(pictures, address, bytes),
    linksMade: tally(limits.linksPerAddress, TEN_MINUTES_S),
    linksOpened: tally(limits.linksOpenedPerAddress, TEN_MINUTES_S),
    joins: tally(limits.joinsPerRoom, MINUTE),
    arrivals: tally(limits.arrivalsPerClass, MINUTE),
  };
}

function tally(points: number, duration: number): SuccessLimiter {
  const limiter = new RateLimiterMemory({ points, duration });
  return {
    waitFor: (...where) => secondsUntilQuota(limiter, where.join(' ')),
    count: (...where) => consumeQuota(limiter, where.join(' ')),
  };
}

/** A code stays known this long after its last use, so that a page can reconnect. */
const LINGER_MS = 60_000;

/** Tracks the codes in use at each address. Such a code is unlikely to be a guess there, so it skips the queue. */
class KnownCodes {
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
