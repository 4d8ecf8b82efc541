/** Turns a move into events. The fort's own game decides it, and the night adds only what the forts share. */
import type { Refusal } from '../../game/refusal.ts';
import { isAcceptor, isProposer, proposersOf, seatsOf, type Seat } from '../../game/seats.ts';
import { chanceOfNext, viewAt } from '../../game/state.ts';
import { decideMove } from '../play/act.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { Act } from '../play/events.ts';
import type { MarchAct, MarchMove } from './events.ts';
import { ACCUSE_FROM_MS, atFort, HERALDS_MS, type MarchHeader } from './header.ts';
import { messengersHome, type MarchView } from './view.ts';
import type { MarchState } from './world.ts';

/** A page's clock may run a little ahead, and a button must work as soon as it is offered. */
const CLOCK_SKEW_MS = 750;

export function mayMove(_: MarchHeader, seat: Seat, type: string): boolean {
  if (type === 'signal' || type === 'accuse') return true;
  return type === 'answer' ? isAcceptor(seat) : isProposer(seat);
}

/** The moves of Paxos that a move makes at its fort. */
export function stepsOf({ header, seat }: MarchView, move: MarchMove): readonly PlayerCommand[] {
  if (move.type === 'signal' || move.type === 'ambush' || move.type === 'accuse') return [];
  if (move.type !== 'attack') return [move];
  const { n, value, evidence } = move;
  return [
    { type: 'claim', n, value, evidence },
    { type: 'announce', to: othersThan(seat, header.armies), value },
    { type: 'order', value },
  ];
}

const othersThan = (seat: Seat, armies: number): readonly Seat[] => seatsOf(armies).filter((other) => other !== seat);

export function mayAccuse({ header, accusation, treason }: MarchView, now: number): boolean {
  return header.march.night === 'turncoat' && accusation === null && treason === null && now >= ACCUSE_FROM_MS;
}

function obstacleTo(view: MarchView, move: MarchMove, now: number): Refusal | null {
  const { header, treason, seat } = view;
  const notYours: Refusal = { code: 'not-your-act', params: { act: move.type } };
  const waitFor = (at: number): Refusal | null =>
    at > now ? { code: 'too-soon', params: { seconds: Math.ceil((at - now) / 1000) } } : null;
  if (move.type === 'accuse') {
    return mayAccuse(view, now) && move.seat !== seat && proposersOf(header.armies).some((one) => one === move.seat)
      ? null
      : notYours;
  }
  if (move.fort > header.march.forts) return { code: 'unknown-fort', params: { forts: header.march.forts } };
  if (move.type === 'signal') return waitFor(view.signalAt);
  if (move.type === 'ambush') return treason === null ? notYours : waitFor(treason.readyAt);
  if (treason !== null) return notYours;
  if (move.type === 'answer') return move.horse ? waitFor(view.horseAt) : null;
  const home = messengersHome(view, now);
  return move.type !== 'attack' && move.to.length > home ? { code: 'too-few-messengers', params: { home } } : null;
}

export function decide(state: MarchState, move: MarchMove, by: Seat, at: number): readonly MarchAct[] | Refusal {
  const view = viewAt(state, by);
  const obstacle = obstacleTo(view, move, at + CLOCK_SKEW_MS);
  if (obstacle !== null) return obstacle;
  if (move.type === 'accuse') return [{ type: 'accused', by, seat: move.seat }];
  const { fort } = move;
  if (move.type === 'ambush') return [{ type: 'ambushed', by, fort }];
  if (move.type === 'signal') {
    return othersThan(by, state.header.armies).map((to) => {
      const { id } = chanceOfNext(state, { from: by, to });
      return { type: 'sent', letter: { id, from: by, to, kind: 'signal', fort, say: move.say } };
    });
  }
  const acts: MarchAct[] = [];
  for (const step of stepsOf(view, move)) {
    const decided = decideMove(atFort(state.referee.forts, fort), step, by);
    if ('code' in decided) return decided;
    acts.push(...decided.map((act) => placed(act, fort)));
  }
  return move.type === 'answer' && move.horse && move.reply !== null ? [...acts, { type: 'galloped', by, fort }] : acts;
}

/** Marks an act of a fort's game with that fort. */
function placed(act: Act, fort: number): MarchAct {
  const marked = <L extends { readonly id: string }>(letter: L): L => ({ ...letter, id: `${fort}.${letter.id}` });
  if (act.type === 'sent') return { ...act, letter: marked(act.letter) };
  if (act.type === 'answered') return { ...act, reply: act.reply && marked(act.reply) };
  return { ...act, fort } as MarchAct;
}

/** The night ends early once every fort has its order. */
export function dawnAfter({ referee: { forts } }: MarchState, acts: readonly MarchAct[]): number | null {
  const order = acts.find((act) => act.type === 'ordered');
  return order && forts.every(({ referee }, i) => i + 1 === order.fort || referee.orders.size > 0) ? HERALDS_MS : null;
}
