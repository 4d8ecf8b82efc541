/** One whole round from an officer's seat. Of its replies, one is copied, one is stale and one is lost. */
import type { Acceptor } from '#shared/engine/game/seats.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { m } from '#messages';
import { delivered, GENERALS, promise, requestId, requests, type Drill } from '../desk/drill.ts';

const SEAT = 'P1';
export const TIMES = { own: '06:00', reported: '07:00' };
const RIVAL = { n: 2, value: TIMES.reported };
/** The officer's second number. Its first is outbid, which leaves a promise on the road. */
const N = 4;

const prepare = (n: number): PlayerCommand => ({ type: 'prepare', to: GENERALS, n });
const propose = (value: string): PlayerCommand => ({ type: 'accept', to: GENERALS, n: N, value });
const CLAIM: PlayerCommand = { type: 'claim', n: N, value: TIMES.reported, evidence: [] };

function refusal(from: Acceptor): PlayerEvent {
  const re = requestId('prepare', 1, from);
  return delivered({ id: `re ${re}`, from, to: SEAT, kind: 'reject', n: 1, promised: RIVAL.n, re });
}

function acceptance(from: Acceptor): PlayerEvent {
  const re = requestId('accept', N, from);
  return delivered({ id: `re ${re}`, from, to: SEAT, kind: 'accepted', n: N, value: TIMES.reported, re });
}

export const ONE_ROUND: Drill = {
  seat: SEAT,
  wish: TIMES.own,
  decisions: [
    { events: [], move: prepare(1), question: m.own_round_ask },
    { events: [...requests(SEAT, 1), refusal('A2'), refusal('A3')], move: prepare(N), question: m.own_round_outbid },
    {
      events: [...requests(SEAT, N), promise('A3', SEAT, N, null), promise('A3', SEAT, N, null)],
      move: propose(TIMES.own),
      waiting: 'right',
      question: m.own_round_copy,
      objection: () => m.own_round_copy_wrong(),
    },
    {
      events: [promise('A1', SEAT, 1, null)],
      move: propose(TIMES.own),
      waiting: 'right',
      question: m.own_round_stale,
      objection: () => m.own_round_stale_wrong(),
    },
    {
      events: [promise('A2', SEAT, N, RIVAL)],
      move: propose(TIMES.reported),
      waiting: 'wrong',
      question: () => m.own_round_lost(TIMES),
      objection: (attempt) => (attempt === 'wait' ? m.own_round_lost_wrong() : m.own_round_own_wrong(TIMES)),
    },
    {
      events: [...requests(SEAT, N, TIMES.reported), acceptance('A3')],
      move: CLAIM,
      waiting: 'right',
      question: () => m.own_round_one(TIMES),
      objection: () => m.own_round_one_wrong(),
    },
    {
      events: [acceptance('A2')],
      move: CLAIM,
      waiting: 'wrong',
      question: m.own_round_two,
      objection: () => m.own_round_two_wrong(),
    },
  ],
  ending: [],
  moral: () => m.own_round_done(TIMES),
};
