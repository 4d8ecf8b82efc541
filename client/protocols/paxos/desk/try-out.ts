/** The drills that somebody tries while waiting for a game. */
import { armyOf, isAcceptor, type Acceptor, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import type { Reply } from '#shared/protocols/paxos/letters.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { m } from '#messages';
import { delivered, GENERALS, promise, requests, type Decision, type Drill } from './drill.ts';

const TIMES = { own: '06:00', reported: '09:00' };

const answered = (reply: Reply): PlayerEvent => ({
  at: 0,
  type: 'answered',
  re: reply.re,
  notebook: { promised: 2, accepted: null },
  reply,
});

function forGeneral(seat: Acceptor): Drill {
  const promising: Decision = {
    events: [delivered({ id: 'prepare', from: 'P2', to: seat, kind: 'prepare', n: 2 })],
    move: { type: 'answer', re: 'prepare', entry: {}, reply: { kind: 'promise', accepted: null } },
    question: m.try_prepare,
    objection: () => m.try_prepare_wrong(),
  };
  const refusing: Decision = {
    events: [
      answered({ id: 'promise', from: seat, to: 'P2', kind: 'promise', n: 2, accepted: null, re: 'prepare' }),
      delivered({ id: 'accept', from: 'P1', to: seat, kind: 'accept', n: 1, value: TIMES.own }),
    ],
    move: { type: 'answer', re: 'accept', entry: {}, reply: { kind: 'reject', promised: 2 } },
    question: m.try_late,
    objection: () => m.try_late_wrong(),
  };
  const ending = [answered({ id: 'reject', from: seat, to: 'P1', kind: 'reject', n: 1, promised: 2, re: 'accept' })];
  return { seat, wish: null, decisions: [promising, refusing], ending, moral: m.try_general_done };
}

function forOfficer(seat: Proposer): Drill {
  const n = armyOf(seat) + GENERALS.length;
  const report = { n: (armyOf(seat) % GENERALS.length) + 1, value: TIMES.reported };
  const proposing: Decision = {
    events: [...requests(seat, n), promise('A1', seat, n, null), promise('A2', seat, n, report)],
    move: { type: 'accept', to: GENERALS, n, value: TIMES.reported },
    question: () => m.try_propose(TIMES),
    objection: () => m.try_propose_wrong(TIMES),
  };
  const ending = requests(seat, n, TIMES.reported);
  return { seat, wish: TIMES.own, decisions: [proposing], ending, moral: () => m.try_officer_done(TIMES) };
}

/** A drill has three armies, so a seat of a further army borrows the first one's place. */
export function tryOutFor(seat: Seat): Drill {
  const isKept = armyOf(seat) <= GENERALS.length;
  return isAcceptor(seat) ? forGeneral(isKept ? seat : 'A1') : forOfficer(isKept ? seat : 'P1');
}
