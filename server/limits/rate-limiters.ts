/** Rate limiters against guessing and flooding. They count wrong guesses and opened rooms, among other things. */
import { RateLimiterMemory } from 'rate-limiter-flexible';
import type { Clock } from '../../shared/host/base/clock.ts';
import { blocked, consume, TEN_MINUTES } from './consume-quota.ts';
import type { SharedGuessCounter } from './shared-guess-counter.ts';
import { GuessLimitExemptions } from './guess-limit-exemptions.ts';
import type { Limits } from './limits.ts';
import { QueueingThrottle } from './queueing-throttle.ts';
import { WriteAllowance } from './write-allowance.ts';

const MINUTE = 60;
/** One address may send this many games of the maximum size within this many seconds. */
const FORKS_AT_ONCE = 4;
const FORKS_SECONDS = 10;
const UNLIMITED = Number.MAX_SAFE_INTEGER;

export interface RateLimits {
  readonly codes: QueueingThrottle;
  readonly known: GuessLimitExemptions;
  /** For class passphrases and the server password. People choose these, so the limit is stricter. */
  readonly passphrases: QueueingThrottle;
  /** For opening rooms, classes and assignment attempts. */
  readonly openings: QueueingThrottle;
  readonly writes: WriteAllowance;
  /** Games that are forked into a new room. */
  readonly forks: Tally;
  /**
   * Seconds until this address may send this many bytes of forks. A result of 0 means that the bytes were counted.
   * Reading a large fork blocks all other clients.
   */
  readonly sendFork: (address: string, bytes: number) => Promise<number>;
  /** Replay links that an address requests, and replay links that it opens. */
  readonly linksMade: Tally;
  readonly linksOpened: Tally;
  /** Joins per room and address, and arrivals per class and address. */
  readonly joins: Tally;
  readonly arrivals: Tally;
}

/** Counts only successful operations. A refused request does not consume the quota of others. */
export interface Tally {
  /** Seconds until one more may be done; 0 when it may. */
  readonly waitFor: (...where: readonly string[]) => Promise<number>;
  readonly count: (...where: readonly string[]) => Promise<unknown>;
}

/** `together`: guesses are counted with other servers. */
export function newRateLimits(limits: Limits, clock: Clock, together: SharedGuessCounter | null = null): RateLimits {
  const countedAs = (name: string) => together && ((key: string) => together(`${name} ${key}`));
  const sent = new RateLimiterMemory({ points: FORKS_AT_ONCE * limits.forkBytes, duration: FORKS_SECONDS });
  const codes = {
    perAddress: limits.missesPerAddress,
    inAll: limits.missesInAll,
    perConnection: limits.missesPerSocket,
    pauseMs: limits.missMs,
    together: countedAs('code'),
  };
  const passphrases = {
    perAddress: limits.passphrasesPerAddress,
    inAll: UNLIMITED,
    perConnection: UNLIMITED,
    pauseMs: limits.passphraseMs,
    together: countedAs('passphrase'),
  };
  const openings = {
    perAddress: limits.roomsPerAddress,
    inAll: UNLIMITED,
    perConnection: limits.roomsPerConnection,
    pauseMs: limits.roomMs,
    together: null,
  };
  return {
    codes: new QueueingThrottle(codes, clock),
    known: new GuessLimitExemptions(clock),
    passphrases: new QueueingThrottle(passphrases, clock),
    openings: new QueueingThrottle(openings, clock),
    writes: new WriteAllowance(limits, clock),
    forks: tally(limits.roomsPerAddress, TEN_MINUTES),
    sendFork: (address, bytes) => consume(sent, address, bytes),
    linksMade: tally(limits.linksPerAddress, TEN_MINUTES),
    linksOpened: tally(limits.linksOpenedPerAddress, TEN_MINUTES),
    joins: tally(limits.joinsPerRoom, MINUTE),
    arrivals: tally(limits.arrivalsPerClass, MINUTE),
  };
}

function tally(points: number, duration: number): Tally {
  const limiter = new RateLimiterMemory({ points, duration });
  return {
    waitFor: (...where) => blocked(limiter, where.join(' ')),
    count: (...where) => consume(limiter, where.join(' ')),
  };
}
