/** What a host needs from its environment. Nothing else in this folder knows about machines or networks. */
import type { JudgeGame } from './judge-game.ts';
import type { Sha256 } from '../../engine/game/chance.ts';
import type { Clock } from './clock.ts';
import type { Store } from './store.ts';
import type { Protocols } from '../../full-protocol.ts';

export interface HostDeps {
  readonly protocols: Protocols;
  readonly store: Store;
  readonly clock: Clock;
  /** Milliseconds since 1970. It dates stored data, and decides deadlines and retention. */
  readonly wallTime: () => number;
  readonly ids: Ids;
  /** A random number, 0 ≤ x < 1. It sets the pace of bots, and is not recorded in any log. */
  readonly chance: () => number;
  readonly judge: JudgeGame;
  readonly limits: HostLimits;
  readonly log: Log;
  readonly metrics: HostMetrics;
  /** A commit waits a moment for others while many rooms are writing. This needs a clock that runs by itself. */
  readonly pacesCommits?: boolean;
  /** Addresses by which others in the same network reach this host. */
  readonly lan: () => readonly string[];
  /** How much of the disk budget is in use, from 0 to 1. Only a server has one. */
  readonly diskShare?: () => number;
}

export interface Ids {
  /** A code for a room or a class: short, and easy to read aloud. It may already be in use. */
  readonly code: () => string;
  readonly session: () => string;
  /** At least 128 random bits. */
  readonly seed: () => string;
  /** The stored form of a token. Reading the store does not give access to any room or class. */
  readonly tokenHash: (token: string) => string;
  readonly sha256: Sha256;
}

export interface HostLimits {
  /** The most people in one room, watchers included. */
  readonly members: number;
  /** The most students in one class. */
  readonly students: number;
  /** The most characters in the logs of one room, with all its games, and in the log of one class. */
  readonly roomLog: number;
  readonly classLog: number;
  /** Rate limit on these logs for one person, in characters: the burst size and the rate per second. */
  readonly logAtOnce: number;
  readonly logPerSecond: number;
  /** Events of each viewer's log that stay in memory. */
  readonly tailEvents: number;
  /** A room or class is evicted after this long without subscribers. */
  readonly idleMinutes: number;
  /** Retention in days outside a class: for an unfinished game, and for a finished game or a room. */
  readonly unfinishedDays: number;
  readonly finishedDays: number;
  /** The most days that a class keeps a game, and that a class is kept after its last use. Either may be Infinity. */
  readonly longestDays: number;
  readonly classDays: number;
  /** The longest that a start date or a deadline can keep an unused class. */
  readonly scheduledDays: number;
}

export interface Log {
  readonly error: (facts: object, sentence: string) => void;
  readonly warn: (facts: object, sentence: string) => void;
}

export interface HostMetrics {
  readonly rooms: { readonly set: (count: number) => void };
  readonly commands: { readonly add: (type: string) => void };
  /** Seconds of one commit, and seconds from a command to its answer. */
  readonly commit: { readonly observe: (seconds: number) => void };
  readonly publish: { readonly observe: (seconds: number) => void };
  readonly storeFailures: { readonly inc: () => void };
  /** Counts rooms and classes that were dropped because another writer had appended to their logs. */
  readonly outdated: { readonly inc: () => void };
}

const nothing = (): void => undefined;

/** For hosts that measure nothing. */
export const NO_METRICS: HostMetrics = {
  rooms: { set: nothing },
  commands: { add: nothing },
  commit: { observe: nothing },
  publish: { observe: nothing },
  storeFailures: { inc: nothing },
  outdated: { inc: nothing },
};
