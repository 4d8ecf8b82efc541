/**
 * What the checker knows about logs without reading anyone's storage. A winner's request for votes shows where its term
 * begins, and only the winner creates entries of that term. So an index and a term identify a whole log (Log Matching, §5.3).
 */
import type { Server } from './lines.ts';

export type LogTerms = readonly number[];

/** A term that somebody has won. */
export interface LeaderTerm {
  readonly term: number;
  readonly leader: Server;
  /** The log with which the leader was elected. */
  readonly base: LogTerms;
  /** The highest index that each follower has acknowledged in this term, whether or not the reply arrived. */
  readonly acknowledged: Map<Server, number>;
  /** `acknowledged` as of each follower's last message to reach the leader. The leader can't know of more. */
  readonly heard: Map<Server, number>;
}

export const lastTermOf = (log: LogTerms): number => log.at(-1) ?? 0;

export const termAt = ({ term, base }: LeaderTerm, index: number): number =>
  index === 0 ? 0 : (base[index - 1] ?? term);

export const leaderLogUpTo = (reign: LeaderTerm, index: number): LogTerms =>
  Array.from({ length: index }, (_, i) => termAt(reign, i + 1));

/** The log that ends with this entry, or null if no leader can have created the entry. */
export function logEndingAt(reigns: ReadonlyMap<number, LeaderTerm>, index: number, term: number): LogTerms | null {
  if (index === 0) return term === 0 ? [] : null;
  const reign = reigns.get(term);
  return reign !== undefined && index > reign.base.length ? leaderLogUpTo(reign, index) : null;
}

export function commonPrefixLength(a: LogTerms, b: LogTerms): number {
  const differing = a.findIndex((term, i) => term !== b[i]);
  return differing === -1 ? a.length : differing;
}

export const hasPrefix = (log: LogTerms, prefix: LogTerms): boolean =>
  commonPrefixLength(prefix, log) === prefix.length;

/** What a log becomes once it is known to start with `prefix`. It loses entries only if they conflict with that. */
export const withPrefix = (log: LogTerms, prefix: LogTerms): LogTerms => (hasPrefix(log, prefix) ? log : prefix);

/** Whether log `a` is less up to date than `b` (§5.4.1). */
export const isLogBehind = (a: LogTerms, b: LogTerms): boolean =>
  (lastTermOf(a) - lastTermOf(b) || a.length - b.length) < 0;

export const entryId = (index: number, term: number): string => `${index} ${term}`;
