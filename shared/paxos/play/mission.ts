/** What sets the game of a mission apart: it ends by itself, and it notices who is holding it up. */
import type * as Engine from '../../game/events.ts';
import { isRequest } from '../letters.ts';
import { letterOf } from '../../game/message-log.ts';
import { armiesOf, armyOf, isAcceptor, type Seat } from '../../game/seats.ts';
import { generalIn, officerIn } from '../referee.ts';
import { newSendings, nextBallotAt, noteSending, type Sender } from './back-off.ts';
import type { GameEvent, UnstampedEvent } from './events.ts';
import type { GameState } from './state.ts';

export function followMission(state: GameState, event: GameEvent): void {
  if (event.type === 'answered') state.answered.add(event.re);
  if (state.header.campaign === undefined) return;
  if (event.type === 'seated') state.programs[event.program && !event.bot ? 'add' : 'delete'](event.seat);
  if (event.type === 'sent') {
    const { sendings } = senderIn(state, event.letter.from);
    noteSending(sendings, event.letter, event.at);
    state.sendings.set(event.letter.from, sendings);
  }
}

export function senderIn({ header, sendings }: GameState, seat: Seat): Sender {
  return { header, seat, sendings: sendings.get(seat) ?? newSendings() };
}

/**
 * Whether these arrivals complete the announcement of a chosen time. Copies that are still under way don't count. A
 * campaign never calls last orders early, because that would tell everyone that a time is chosen.
 */
export function completesAnnouncement(state: GameState, arrivals: readonly Engine.UnstampedEvent[]): boolean {
  const { header, referee, messengers } = state;
  if (header.mission === undefined || header.campaign !== undefined || referee.chosen.length === 0) return false;
  const arrived = new Set(arrivals.flatMap((event) => (event.type === 'delivered' ? [event.letter] : [])));
  const announcements = [...messengers.values()].filter(
    ({ letter, copy }) => copy === 1 && letterOf(referee.messages, letter)?.kind === 'announce',
  );
  return announcements.length > 0 && announcements.every(({ letter }) => arrived.has(letter));
}

/** Whether these acts leave every army with the order to attack at the same time or, in a campaign, with any order. */
export function completesOrders({ header, referee }: GameState, [act]: readonly UnstampedEvent[]): boolean {
  if (header.mission === undefined || act?.type !== 'ordered') return false;
  const others = armiesOf(header.armies).filter((army) => army !== act.army);
  if (header.campaign !== undefined) return others.every((army) => referee.orders.has(army));
  return act.value !== null && others.every((army) => referee.orders.get(army)?.value === act.value);
}

/** Whether the seat has a move to make. Outside a campaign, an officer who could retry may also wait. */
export function isMoveDue(state: GameState, seat: Seat, now: number): boolean {
  const { header, referee, answered } = state;
  const { letters, undelivered, burnt, down } = referee.messages;
  const all = [...letters.values()];
  if (isAcceptor(seat)) {
    const isOpen = (id: string): boolean => !undelivered.has(id) && !answered.has(id) && !burnt.has(id);
    return all.some((one) => one.to === seat && isRequest(one) && isOpen(one.id));
  }
  const officer = referee.officers[armyOf(seat) - 1];
  if (officer === undefined || down.has(seat)) return false;
  const owesOrder = header.campaign !== undefined && !referee.orders.has(armyOf(seat));
  if (officer.knowledge.told.size > 0) return owesOrder;
  if (officer.knowledge.known.size > 0) {
    return owesOrder || !all.some(({ from, kind }) => from === seat && kind === 'announce');
  }
  const { highest, promises, accepts } = officer.proposer;
  const mayAsk = header.campaign === undefined ? highest === 0 : now >= nextBallotAt(senderIn(state, seat));
  return mayAsk || (!accepts.has(highest) && (promises.get(highest)?.size ?? 0) >= referee.quorum);
}

/** A general is raided once its notebook holds a vote, and an officer once its proposal has left. */
export function isRaidDue({ referee }: GameState, seat: Seat): boolean {
  // A raid burns the seat's letters, so this also holds after a restart.
  if (referee.messages.burnt.size > 0 || referee.messages.down.size > 0) return false;
  if (isAcceptor(seat)) return generalIn(referee, seat).acceptor.accepted !== null;
  return officerIn(referee, seat).proposer.accepts.size > 0 && officerIn(referee, seat).proposer.promises.size > 0;
}
