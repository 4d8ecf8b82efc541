/**
 * An acceptor's true state: what its promises and votes oblige a general to do, whatever its notebook says. SPEC.md calls
 * it the general's duty. The fold that owns it changes it in place, and other code only reads it.
 */
import type { Pair } from './letters.ts';
import type { Notebook } from './notebook.ts';
import type { Proposer } from '../../engine/game/seats.ts';

export interface AcceptorState {
  /** The highest n of any promise sent or vote cast; 0 if none (`maxBal` in Paxos.tla). */
  promised: number;
  /** The highest-numbered vote (`maxVBal`, `maxVal`). Of two votes under one number, which breaks G7, it is the first. */
  accepted: Pair | null;
  /** The officer whose letter numbered `promised` was granted first; null while nothing is promised. */
  boundTo: Proposer | null;
  /** Every vote ever cast, by number: one value each unless G7 was broken. */
  readonly votes: Map<number, Set<string>>;
}

export function newAcceptorState(): AcceptorState {
  return { promised: 0, accepted: null, boundTo: null, votes: new Map() };
}

export function hasVoted(acceptor: AcceptorState, n: number, value: string): boolean {
  return acceptor.votes.get(n)?.has(value) ?? false;
}

export function hasVotedOther(acceptor: AcceptorState, n: number, value: string): boolean {
  const votes = acceptor.votes.get(n);
  return votes !== undefined && votes.size > (votes.has(value) ? 1 : 0);
}

/** Records a promise or a vote at n. No request numbered below n may be granted afterwards. */
export function recordGrant(acceptor: AcceptorState, n: number, officer: Proposer): void {
  if (n <= acceptor.promised) return;
  acceptor.promised = n;
  acceptor.boundTo = officer;
}

/** Records a vote. Returns false if it had been cast before. */
export function castVote(acceptor: AcceptorState, vote: Pair, officer: Proposer): boolean {
  recordGrant(acceptor, vote.n, officer);
  const votes = acceptor.votes.get(vote.n);
  if (votes?.has(vote.value)) return false;
  if (votes) votes.add(vote.value);
  else acceptor.votes.set(vote.n, new Set([vote.value]));
  if (acceptor.accepted === null || vote.n > acceptor.accepted.n) acceptor.accepted = { n: vote.n, value: vote.value };
  return true;
}

/** The acceptor state that the notebook implies. It is used to tell root violations from their consequences. */
export function stateFromNotebook(acceptor: AcceptorState, notebook: Notebook): AcceptorState {
  const { promised, accepted } = notebook;
  return {
    promised,
    accepted,
    boundTo: promised === acceptor.promised ? acceptor.boundTo : null,
    votes: new Map(accepted === null ? [] : [[accepted.n, new Set([accepted.value])]]),
  };
}
