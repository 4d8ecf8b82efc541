/** The drills that somebody tries while waiting for a game. */
import { armyOf, isAcceptor, type Acceptor, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { m } from '#messages';
import { GENERALS, idOf, type Arrival, type Decision, type Drill } from './drill.ts';

const TIMES = { own: '06:00', reported: '09:00' };

function forGeneral(seat: Acceptor): Drill {
  const prepare: Arrival = { from: 'P2', kind: 'prepare', n: 2 };
  const late: Arrival = { from: 'P1', kind: 'accept', n: 1, value: TIMES.own };
  const promising: Decision = {
    arrivals: [prepare],
    move: { type: 'answer', re: idOf(prepare), entry: { promised: 2 }, reply: { kind: 'promise', accepted: null } },
    question: m.try_prepare,
  };
  const refusing: Decision = {
    arrivals: [late],
    move: { type: 'answer', re: idOf(late), entry: {}, reply: { kind: 'reject', promised: 2 } },
    question: m.try_late,
  };
  return { seat, wish: null, decisions: [promising, refusing], moral: m.try_general_done };
}

function forOfficer(seat: Proposer): Drill {
  const n = armyOf(seat) + GENERALS.length;
  const report = { n: (armyOf(seat) % GENERALS.length) + 1, value: TIMES.reported };
  const proposing: Decision = {
    arrivals: [
      { from: 'A1', kind: 'promise', n, accepted: null },
      { from: 'A2', kind: 'promise', n, accepted: report },
    ],
    move: { type: 'accept', to: GENERALS, n, value: TIMES.reported },
    question: () => m.try_propose(TIMES),
  };
  return {
    seat,
    wish: TIMES.own,
    opening: { type: 'prepare', to: GENERALS, n },
    decisions: [proposing],
    moral: () => m.try_officer_done(TIMES),
  };
}

/** A drill has three armies, so a seat of a further army borrows the first one's place. */
export function tryOutFor(seat: Seat): Drill {
  const isKept = armyOf(seat) <= GENERALS.length;
  return isAcceptor(seat) ? forGeneral(isKept ? seat : 'A1') : forOfficer(isKept ? seat : 'P1');
}
