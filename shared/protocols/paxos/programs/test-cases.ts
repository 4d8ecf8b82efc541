/** Scripted scenes, each of which provokes one kind of mistake. games.ts plays them under many conditions. */
import {
  acceptorsOf,
  isProposer,
  proposerOf,
  quorumOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '#shared/engine/game/seats.ts';
import type { Setup, TrialStep } from './trial.ts';

export type TrialSteps = readonly TrialStep[];

export const CRASH: TrialStep = { do: 'crash' };

export const timeoutStep = (seat: Proposer, outbid = true): TrialStep => ({ do: 'timeout', seat, outbid });
export const requests = (from: Proposer, phase: 1 | 2, acceptors: readonly Acceptor[]): TrialSteps =>
  acceptors.map((to) => ({ do: 'deliver', from, to, phase, back: 0 }));
const replies = (to: Proposer, phase: 1 | 2, acceptors: readonly Acceptor[]): TrialSteps =>
  acceptors.map((from) => ({ do: 'deliver', from, to, phase, back: 0 }));

/** The latest request of a phase reaches these acceptors, and their replies come back in this order. */
const roundTrip = (seat: Proposer, phase: 1 | 2, acceptors: readonly Acceptor[]): TrialSteps => [
  ...requests(seat, phase, acceptors),
  ...replies(seat, phase, acceptors),
];
export const phase1 = (seat: Proposer, acceptors: readonly Acceptor[]): TrialSteps => [
  timeoutStep(seat),
  ...roundTrip(seat, 1, acceptors),
];
const phase2 = (seat: Proposer, acceptors: readonly Acceptor[]): TrialSteps => roundTrip(seat, 2, acceptors);

export const stepReachesSeat = (step: TrialStep, seat: Seat): boolean =>
  (step.do === 'deliver' && step.to === seat) || (step.do === 'timeout' && step.seat === seat);

/** The simplest scenes come first, so that a bug is met in a game where it breaks only its own rule. */
export const testCasesFor = ({ seat, armies }: Setup): readonly TrialSteps[] =>
  isProposer(seat) ? proposerCases(seat, armies) : acceptorCases(seat, armies);

/** The few scenes that are played with real restarts. Between them, they need all that a program has to remember. */
export const restartCasesFor = ({ seat, armies }: Setup): readonly TrialSteps[] =>
  isProposer(seat) ? proposerRestarts(seat, armies) : acceptorRestarts(seat, armies);

function acceptorMoves(me: Acceptor, armies: number) {
  const others = acceptorsOf(armies).filter((one) => one !== me);
  return {
    others,
    third: proposerOf(Math.min(3, armies)),
    vote: (seat: Proposer): TrialSteps => [...phase1(seat, [me, ...others]), ...phase2(seat, [me])],
    voteUnprepared: (seat: Proposer): TrialSteps => [...phase1(seat, others), ...phase2(seat, [me])],
    prepare: (seat: Proposer): TrialSteps => phase1(seat, [me]),
    /** A proposer's latest requests arrive, however old they are. */
    late: (seat: Proposer): TrialSteps => [...phase2(seat, [me]), ...requests(seat, 1, [me])],
  };
}

function acceptorCases(me: Acceptor, armies: number): readonly TrialSteps[] {
  const { others, third, vote, voteUnprepared, prepare, late } = acceptorMoves(me, armies);
  return [
    // Each promise reports the latest vote.
    [...vote('P1'), ...prepare('P2'), ...prepare(third)],
    [...vote('P1'), ...prepare('P2'), ...replies('P2', 1, others), ...vote(third), ...prepare('P1')],
    // A prepare, and then an accept, arrives after a higher promise.
    [timeoutStep('P1'), ...prepare('P2'), ...requests('P1', 1, [me])],
    [...phase1('P1', others), ...prepare('P2'), ...phase2('P1', [me])],
    // An accept arrives without its prepare, and changes the value.
    [...vote('P1'), ...voteUnprepared('P2'), ...prepare(third)],
    [...phase1('P1', others), ...voteUnprepared('P2'), ...late('P1')],
    // Every request arrives again, before and after a later round.
    [...vote('P1'), ...requests('P1', 1, [me]), ...phase2('P1', [me]), ...vote('P2'), ...phase2('P1', [me])],
    // A number lies between the vote and the promise.
    [...vote('P1'), ...phase1('P2', others), ...prepare(third), ...late('P2'), ...late('P1'), ...prepare('P1')],
    // After two votes for one value, a prepare and an accept that only look like repeats arrive for the first time.
    [
      ...phase1('P1', others),
      ...requests('P1', 2, others),
      ...vote('P2'),
      ...voteUnprepared(third),
      ...requests(third, 1, [me]),
      ...phase2('P1', [me]),
    ],
    // One proposer's next round overtakes its own accept.
    [...vote('P1'), ...phase1('P1', others), ...prepare('P1'), ...phase2('P1', [me]), ...prepare('P2')],
  ];
}

function acceptorRestarts(me: Acceptor, armies: number): readonly TrialSteps[] {
  const { others, third, vote, voteUnprepared, prepare, late } = acceptorMoves(me, armies);
  const overtaken = phase1('P2', others);
  return [
    [...overtaken, ...prepare(third), CRASH, ...late('P2')],
    [...vote('P1'), CRASH, ...prepare('P2')],
    [...vote('P1'), ...overtaken, ...prepare(third), CRASH, ...late('P2'), CRASH, ...late('P2'), ...prepare('P1')],
    [...vote('P1'), ...overtaken, ...voteUnprepared(third), CRASH, ...late('P2'), ...prepare('P1')],
  ];
}

function proposerMoves(me: Proposer, armies: number) {
  const all = acceptorsOf(armies);
  const quorum = quorumOf(armies);
  const majority = all.slice(0, quorum);
  const last = all.slice(-quorum);
  const rival = (seat: Proposer, voters: readonly Acceptor[]): TrialSteps => [
    ...phase1(seat, last),
    ...requests(seat, 2, voters),
  ];
  const outbid = phase1('P1', majority);
  const rejected = (phase: 1 | 2): TrialSteps => [...outbid, ...roundTrip(me, phase, ['A1'])];
  return { all, quorum, majority, last, rival, rejected };
}

/** Only the last acceptor has voted, so the first majority allows one value, and a majority with that acceptor another. */
export function hiddenVoteCase(me: Proposer, armies: number): TrialSteps {
  const { last, rival } = proposerMoves(me, armies);
  return rival(me === 'P1' ? 'P2' : 'P1', last.slice(-1));
}

/** Every way to reach a number and propose under it. After a reject, a program may retry at once or wait for a timeout. */
function waysToPropose(me: Proposer, armies: number): readonly TrialSteps[] {
  const { majority, rejected } = proposerMoves(me, armies);
  const retry = roundTrip(me, 1, majority);
  const round = phase1(me, majority);
  return [
    round,
    [timeoutStep(me), timeoutStep(me), ...round],
    [timeoutStep(me), ...rejected(1), ...retry],
    [...round, ...rejected(2), ...retry],
    [timeoutStep(me), ...rejected(1), ...round],
    [...round, ...rejected(2), ...round],
    [...round, CRASH, ...round],
    retry,
  ];
}

/** The program is the last proposer, so its next number outbids one round of every rival. */
function proposerCases(me: Proposer, armies: number): readonly TrialSteps[] {
  const { all, quorum, majority, last, rival } = proposerMoves(me, armies);
  const minority = all.slice(0, quorum - 1);
  const rest = all.slice(quorum - 1);
  const outsiders = all.slice(0, -quorum);
  const round = (acceptors: readonly Acceptor[]): TrialSteps => [...phase1(me, acceptors), ...phase2(me, acceptors)];
  const copies = all.map((): Acceptor => 'A1');
  const rotations = [0, 1, 2].map((i) => [...majority.slice(i), ...majority.slice(0, i)]);
  const hidden = hiddenVoteCase(me, armies);
  return [
    round(all),
    // One reply arrives again and again.
    [timeoutStep(me), ...requests(me, 1, ['A1']), ...replies(me, 1, copies)],
    [...phase1(me, all), ...requests(me, 2, ['A1']), ...replies(me, 2, copies)],
    // Promises report one value, or an older and a newer one, in every order.
    ...rotations.map((order) => [...rival('P1', ['A1']), ...round(order)]),
    ...rotations.map((order) => [...rival('P1', outsiders), ...rival('P2', last.slice(0, 1)), ...round(order)]),
    // A report arrives after the value is fixed.
    [...hidden, ...phase1(me, majority), ...requests(me, 1, last), ...replies(me, 1, last.toReversed())],
    // Promises, and then votes, of an earlier round are at hand or arrive late.
    [...phase1(me, minority), ...phase1(me, rest)],
    [timeoutStep(me), ...requests(me, 1, all), timeoutStep(me), ...replies(me, 1, all)],
    [...phase1(me, all), ...phase2(me, minority), ...phase1(me, all), ...phase2(me, rest)],
    [...phase1(me, all), ...requests(me, 2, all), ...phase1(me, all), ...replies(me, 2, all)],
    // A rival gets in first, in either phase.
    [timeoutStep(me), ...phase1('P1', all), ...roundTrip(me, 1, all), ...round(all)],
    [...phase1(me, all), ...phase1('P1', all), ...phase2(me, all), ...round(all)],
    // The program's own proposal has been overtaken by another value.
    [...phase1(me, majority), ...requests(me, 2, ['A1']), ...rival('P1', last.slice(0, 1)), ...round(majority)],
    // An earlier round has brought a report that is older, or newer, than those of the majority.
    [...rival('P1', outsiders), ...rival('P2', last.slice(-1)), ...phase1(me, ['A1']), ...round(last)],
    [...rival('P1', outsiders), ...rival('P2', last.slice(-1)), ...phase1(me, last.slice(-1)), ...round(majority)],
    // The game continues after the program has decided.
    [...hidden, ...round(majority), ...roundTrip(me, 1, last), ...rival('P1', last), ...round(last)],
    ...waysToPropose(me, armies).map((way) => [...hidden, ...way, CRASH]),
  ];
}

function proposerRestarts(me: Proposer, armies: number): readonly TrialSteps[] {
  const { all, majority, rejected } = proposerMoves(me, armies);
  const retry = roundTrip(me, 1, majority);
  const round = phase1(me, majority);
  const interrupted = (phase: 1 | 2): TrialSteps => [...requests(me, phase, all), CRASH, ...replies(me, phase, all)];
  const probed = [
    round,
    [timeoutStep(me), ...rejected(1), ...retry],
    [...round, ...rejected(2), ...retry],
    [timeoutStep(me), ...rejected(1), ...round],
    [...round, CRASH, timeoutStep(me), ...round],
  ];
  return [
    ...probed.map((way) => [...hiddenVoteCase(me, armies), ...way, CRASH]),
    // Promises, and then votes, reach a restarted process that didn't ask for them.
    [...hiddenVoteCase(me, armies), timeoutStep(me), ...interrupted(1), ...round, ...interrupted(2)],
  ];
}
