/** Puts every prepare and accept that an officer could possibly send before the referee. */
import {
  newProposerState,
  noteAccept,
  notePrepare,
  notePromise,
  type ProposerState,
} from '#shared/protocols/paxos/proposer-state.ts';
import { expectedOfOfficer, type OfficerView } from './expected-officer.ts';
import { at, checkAct, type FailedInvariant, type Counts } from './invariants.ts';
import { showsSafe, type Promises } from './phases.ts';
import type { RefereeRules } from './referee-rules.ts';
import { ACCEPTORS, QUORUM, subsetsOf, VALUES, type Value } from './setting.ts';

/** What could have reached an officer at most; every part of it is tried. */
export interface OfficerPast extends Omit<OfficerView, 'delivered'> {
  /** By acceptor: the 1b(n) sent to it. */
  readonly promises: Promises;
}

export function checkOfficer(rules: RefereeRules, counts: Counts, past: OfficerPast): FailedInvariant | null {
  const { promises, proposed, stale } = past;
  for (const delivered of deliveriesOf(promises)) {
    // It sent 2a(n, proposed) when these were in its hands.
    if (proposed !== null && !showsSafe(delivered, proposed)) continue;
    for (const part of subsetsOf(stale)) {
      const failed = checkView(rules, counts, { ...past, delivered, stale: part });
      if (failed) return failed;
    }
  }
  return null;
}

function checkView(rules: RefereeRules, counts: Counts, view: OfficerView): FailedInvariant | null {
  const proposer = proposerStateOf(view);
  const foreign = view.preparedBy === 'another';
  for (const value of [null, ...VALUES]) {
    const said = rules.judgeProposal(proposer, QUORUM, { n: view.n, value, foreign });
    const isStep = value === null ? isPhase1a(view) : isPhase2a(view, value);
    const failed = checkAct(counts, said, expectedOfOfficer(view, value), isStep);
    if (failed) return at({ ...view, sends: value ?? '1a' }, failed);
  }
  return null;
}

/** Phase1a(n), for the first time or again. */
function isPhase1a({ n, preparedBy, highestOther }: OfficerView): boolean {
  return preparedBy === 'me' || (preparedBy === 'nobody' && n > highestOther);
}

/** Phase2a(n, value) with the 1b messages of exactly one Q in hand, or the same 2a again. */
function isPhase2a({ preparedBy, proposed, delivered }: OfficerView, value: Value): boolean {
  if (preparedBy !== 'me' || proposed !== null) return preparedBy === 'me' && proposed === value;
  return delivered.filter((report) => report !== undefined).length === QUORUM && showsSafe(delivered, value);
}

function deliveriesOf(promises: Promises): readonly Promises[] {
  const senders = promises.flatMap((report, i) => (report === undefined ? [] : [i]));
  return subsetsOf(senders).map((part) => promises.map((report, i) => (part.includes(i) ? report : undefined)));
}

function proposerStateOf({ n, preparedBy, proposed, highestOther, delivered, stale }: OfficerView): ProposerState {
  const proposer = newProposerState();
  const promised = (number: number, army: number, report: Promises[number]) => {
    const from = ACCEPTORS[army];
    if (from === undefined || report === undefined) return;
    notePromise(proposer, {
      id: 'promise',
      from,
      to: 'P1',
      kind: 'promise',
      n: number,
      accepted: report,
      re: 'prepare',
    });
  };
  if (highestOther > 0) notePrepare(proposer, highestOther);
  for (const army of stale) promised(highestOther, army, null);
  if (preparedBy === 'me') notePrepare(proposer, n);
  delivered.forEach((report, army) => {
    promised(n, army, report);
  });
  if (proposed !== null) noteAccept(proposer, n, proposed);
  return proposer;
}
