/**
 * Which values may still be chosen (SPEC.md, "What may still be chosen"). It computes Voting.tla's `SafeAt` forwards,
 * from the votes and acceptor states alone. What any officer or general knows plays no part.
 */
import type { AcceptorState } from './acceptor-state.ts';
import { valuesAllowedBy, type Allowed } from './safe-values.ts';
import type { Pair } from './letters.ts';

/** What has happened under one number. */
export interface RoundFacts {
  readonly n: number;
  /** Values of the accepts sent, by anyone. */
  readonly accepts: ReadonlySet<string>;
  /** What each general reported in its latest promise, by army number. */
  readonly promises: ReadonlyMap<number, Pair | null>;
}

/** `acceptors` are in army order, army 1 first. */
function canWin({ n }: RoundFacts, value: string, acceptors: readonly AcceptorState[], quorum: number): boolean {
  let able = 0;
  for (const acceptor of acceptors) {
    const votes = acceptor.votes.get(n);
    if (votes ? votes.has(value) : acceptor.promised <= n) able += 1;
  }
  return able >= quorum;
}

function canStillVote({ n }: RoundFacts, acceptors: readonly AcceptorState[], quorum: number): boolean {
  return acceptors.filter(({ promised }) => promised <= n).length >= quorum;
}

function hasWon({ n }: RoundFacts, value: string, acceptors: readonly AcceptorState[], quorum: number): boolean {
  return acceptors.filter(({ votes }) => votes.get(n)?.has(value)).length >= quorum;
}

/**
 * Whether nothing new can be chosen under this number, unless a new accept or a rule-breaking vote arrives. Values that
 * are already chosen stay choosable, so they needn't be checked again.
 */
export function isSettled(round: RoundFacts, acceptors: readonly AcceptorState[], quorum: number): boolean {
  if (round.accepts.size === 0) return !canStillVote(round, acceptors, quorum);
  return [...round.accepts].every((v) => !canWin(round, v, acceptors, quorum) || hasWon(round, v, acceptors, quorum));
}

/** What may be chosen under a number that was prepared: by accepts already sent, or by a future one. */
export function choosableIn(round: RoundFacts, acceptors: readonly AcceptorState[], quorum: number): Allowed {
  const { n, accepts, promises } = round;
  if (accepts.size > 0 || !canStillVote(round, acceptors, quorum)) {
    return { values: new Set([...accepts].filter((value) => canWin(round, value, acceptors, quorum))), open: false };
  }
  const reports = new Map<number, Pair | null>(promises);
  acceptors.forEach(({ promised, accepted }, i) => {
    if (promised < n && !promises.has(i + 1)) reports.set(i + 1, accepted);
  });
  return valuesAllowedBy(reports, quorum);
}

/** What may be chosen in rounds that nobody has begun. There every general reports its present vote. */
export function choosableLater(acceptors: readonly AcceptorState[], quorum: number): Allowed {
  return valuesAllowedBy(new Map(acceptors.map(({ accepted }, i) => [i + 1, accepted])), quorum);
}

/** What may be chosen in all rounds. Only rounds with a promise or a proposal constrain that, so only they are needed. */
export function choosableValues(
  rounds: Iterable<RoundFacts>,
  acceptors: readonly AcceptorState[],
  quorum: number,
): Allowed {
  const later = choosableLater(acceptors, quorum);
  const values = new Set(later.values);
  let { open } = later;
  for (const round of rounds) {
    const now = choosableIn(round, acceptors, quorum);
    for (const value of now.values) values.add(value);
    open ||= now.open;
  }
  return { values, open };
}
