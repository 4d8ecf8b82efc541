/** The few decisions that somebody tries at a desk while waiting for a game. They are sent nowhere and count for nothing. */
import { RECORD_FORMAT } from '../../../../shared/engine/game/header.ts';
import {
  armyOf,
  isAcceptor,
  proposerOf,
  type Acceptor,
  type Proposer,
  type Seat,
} from '../../../../shared/engine/game/seats.ts';
import type { Letter, Pair } from '../../../../shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
import type { PlayerHeader } from '../../../../shared/protocols/paxos/play/header.ts';
import type { PlayerEvent } from '../../../../shared/protocols/paxos/play/redact.ts';
import { m } from '../../../platform/i18n/generated/messages.js';

export interface Decision {
  /** What reaches the seat first. */
  readonly events: readonly PlayerEvent[];
  /** The request that lies open. */
  readonly letter: string | null;
  readonly solution: PlayerCommand;
  readonly question: () => string;
  /** Why the other move is wrong. */
  readonly objection: () => string;
}

export interface TryOut {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  readonly decisions: readonly Decision[];
  readonly moral: () => string;
}

const ARMIES = 3;
const GENERALS = ['A1', 'A2', 'A3'] as const;
const TIMES = { own: '06:00', reported: '09:00' };

const HEADER: PlayerHeader = {
  format: RECORD_FORMAT,
  id: 'try-out',
  armies: ARMIES,
  acceptRule: 'textbook',
  tent: 'separate',
  level: 'exam',
  battle: true,
  wish: null,
};

const delivered = (letter: Letter): PlayerEvent => ({ at: 0, type: 'delivered', letter });

function forGeneral(seat: Acceptor): TryOut {
  const promise: Decision = {
    events: [delivered({ id: 'prepare', from: 'P2', to: seat, kind: 'prepare', n: 2 })],
    letter: 'prepare',
    solution: { type: 'answer', re: 'prepare', entry: { promised: 2 }, reply: { kind: 'promise', accepted: null } },
    question: m.try_prepare,
    objection: m.try_prepare_wrong,
  };
  const refusal: Decision = {
    events: [delivered({ id: 'accept', from: 'P1', to: seat, kind: 'accept', n: 1, value: TIMES.own })],
    letter: 'accept',
    solution: { type: 'answer', re: 'accept', entry: {}, reply: { kind: 'reject', promised: 2 } },
    question: m.try_late,
    objection: m.try_late_wrong,
  };
  return { header: HEADER, seat, decisions: [promise, refusal], moral: m.try_general_done };
}

function forOfficer(seat: Proposer): TryOut {
  const n = armyOf(seat) + ARMIES;
  const report = { n: (armyOf(seat) % ARMIES) + 1, value: TIMES.reported };
  const promise = (from: Acceptor, accepted: Pair | null): PlayerEvent =>
    delivered({ id: `promise ${from}`, from, to: seat, kind: 'promise', n, accepted, re: `prepare ${from}` });
  const prepares = GENERALS.map((to): PlayerEvent => ({
    at: 0,
    type: 'sent',
    letter: { id: `prepare ${to}`, from: seat, to, kind: 'prepare', n },
  }));
  const proposal: Decision = {
    events: [...prepares, promise('A1', null), promise('A2', report)],
    letter: null,
    solution: { type: 'accept', to: GENERALS, n, value: TIMES.reported },
    question: () => m.try_propose(TIMES),
    objection: () => m.try_propose_wrong(TIMES),
  };
  return {
    header: { ...HEADER, wish: TIMES.own },
    seat,
    decisions: [proposal],
    moral: () => m.try_officer_done(TIMES),
  };
}

/** It always has three armies, so a seat of a further army borrows the first one's place. */
export function tryOutFor(seat: Seat): TryOut {
  const isKept = armyOf(seat) <= ARMIES;
  return isAcceptor(seat) ? forGeneral(isKept ? seat : 'A1') : forOfficer(isKept ? seat : proposerOf(1));
}

export function isSolution(move: PlayerCommand, { solution }: Decision): boolean {
  if (move.type === 'answer' && solution.type === 'answer') return move.reply?.kind === solution.reply?.kind;
  return move.type === 'accept' && solution.type === 'accept' && move.value === solution.value;
}
