/** One acceptor of Paxos.tla, and what the referee keeps of it: the same past told twice. */
import { castVote, recordGrant, newAcceptorState, type AcceptorState } from '#shared/protocols/paxos/acceptor-state.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import type { Notebook } from '#shared/protocols/paxos/notebook.ts';
import { proposerOf, type Proposer } from '#shared/engine/game/seats.ts';
import { hasAccepted, hasPromised, proposedIn } from './message-set.ts';
import { numbersUpTo, VALUES } from './setting.ts';

export interface ModelAcceptor {
  /** The highest number promised or voted; 0 for none (-1 in Paxos.tla, whose ballots begin at 0). */
  readonly maxBal: number;
  /** <<maxVBal, maxVal>>; null for <<-1, None>>. */
  readonly lastVote: Pair | null;
  /** <<n, v>> for every 2b sent. */
  readonly votes: readonly Pair[];
  /** What its 1b(n) reports, by n; undefined where it has sent none. */
  readonly reports: readonly (Pair | null | undefined)[];
  /** All that `reports` holds, as one number below 8 to the power of numbers. */
  readonly reportsKey: number;
  /** An honest acceptor's notebook is maxBal, maxVBal and maxVal, no more. */
  readonly notebook: Notebook;
  /** The referee's. */
  readonly state: AcceptorState;
}

/** In the model every number has a leader of its own. */
export function leaderOf(n: number): Proposer {
  return proposerOf(n);
}

/** Reads an acceptor from its 1b and 2b messages. The officers' 2a messages hold the values of its votes. */
export function acceptorState(numbers: number, acceptor: number, officers: number): ModelAcceptor {
  const votes: Pair[] = [];
  const reports: (Pair | null | undefined)[] = [];
  const state = newAcceptorState();
  let maxBal = 0;
  for (const n of numbersUpTo(numbers)) {
    // Its numbers never fall, and it promises a number before it votes for it. So events are in the order of n.
    if (hasPromised(acceptor, n)) {
      reports[n] = votes.at(-1) ?? null;
      recordGrant(state, n, leaderOf(n));
      maxBal = n;
    }
    const value = proposedIn(officers, n);
    if (hasAccepted(acceptor, n) && value !== null) {
      votes.push({ n, value });
      castVote(state, { n, value }, leaderOf(n));
      maxBal = n;
    }
  }
  const lastVote = votes.at(-1) ?? null;
  const reportsKey = numbersUpTo(numbers).reduce((key, n) => key * 8 + reportKey(reports[n]), 0);
  return { maxBal, lastVote, votes, reports, reportsKey, notebook: { promised: maxBal, accepted: lastVote }, state };
}

/** 0: no 1b. 1: a 1b without a vote. From 2 on: a 1b that reports a vote. Always below 8. */
export function reportKey(report: Pair | null | undefined): number {
  if (report === undefined) return 0;
  return report === null ? 1 : 2 + (report.n - 1) * VALUES.length + VALUES.findIndex((value) => value === report.value);
}
