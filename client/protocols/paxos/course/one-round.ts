/** One whole round from an officer's seat. Of its replies, one is copied, one is stale and one is lost. */
import type { Acceptor } from '#shared/engine/game/seats.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { m } from '#messages';
import { GENERALS, type Arrival, type Drill } from '../desk/drill.ts';

export const TIMES = { own: '06:00', reported: '07:00' };
const RIVAL = { n: 2, value: TIMES.reported };
/** The officer's second number. Its first is outbid, which leaves a promise on the road. */
const N = 4;

const prepare = (n: number): PlayerCommand => ({ type: 'prepare', to: GENERALS, n });
const propose = (value: string): PlayerCommand => ({ type: 'accept', to: GENERALS, n: N, value });
const CLAIM: PlayerCommand = { type: 'claim', n: N, value: TIMES.reported, evidence: [] };

const refusal = (from: Acceptor): Arrival => ({ from, kind: 'reject', n: 1, promised: RIVAL.n });
const promise = (from: Acceptor, n: number, accepted: Pair | null): Arrival => ({ from, kind: 'promise', n, accepted });
const acceptance = (from: Acceptor): Arrival => ({ from, kind: 'accepted', n: N, value: TIMES.reported });

export const ONE_ROUND: Drill = {
  seat: 'P1',
  wish: TIMES.own,
  decisions: [
    { arrivals: [], move: prepare(1), question: m.own_round_ask },
    { arrivals: [refusal('A2'), refusal('A3')], move: prepare(N), question: m.own_round_outbid },
    {
      arrivals: [promise('A3', N, null), promise('A3', N, null)],
      move: propose(TIMES.own),
      question: m.own_round_copy,
    },
    { arrivals: [promise('A1', 1, null)], move: propose(TIMES.own), question: m.own_round_stale },
    { arrivals: [promise('A2', N, RIVAL)], move: propose(TIMES.reported), question: () => m.own_round_lost(TIMES) },
    {
      arrivals: [acceptance('A3')],
      move: CLAIM,
      question: () => m.own_round_one(TIMES),
      trap: (chosen) => m.own_round_mixed({ ...TIMES, chosen }),
    },
    { arrivals: [acceptance('A2')], move: CLAIM, question: m.own_round_two },
  ],
  moral: () => m.own_round_done(TIMES),
};
