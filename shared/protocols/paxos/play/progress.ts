/** Detects when a night or a battle is over, and which seats are holding it up. */
import type * as Engine from '#shared/engine/game/events.ts';
import { endsByItself, isContested, isNight, modeOf } from '#shared/engine/game/mode.ts';
import type { TimedEvents } from '#shared/engine/game/protocol.ts';
import { isRequest } from '../letters.ts';
import { knowledgeOf } from '../referee.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { armiesOf, armyOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { GameEvent, UnstampedEvent } from './events.ts';
import type { GameState } from './state.ts';

/** Call it after the referee has seen the event. */
export function noteProgress(state: GameState, event: GameEvent): void {
  const { header } = state;
  if (event.type === 'answered' && endsByItself(header)) state.answered.add(event.re);
  if (event.type === 'ordered' && isContested(header) && state.referee.orders.size === header.armies)
    state.decidedAt ??= event.at;
}

/** The delay before a decided battle ends, in milliseconds of game time: long enough to see the last order on the desk. */
const LAST_LOOK = 1500;

/** A battle ends once every army has an order, whatever it is. A scene ends with its last step instead. */
export function endOfBattle({ decidedAt, referee }: GameState): TimedEvents<{ readonly type: 'ended' }> | null {
  return decidedAt === undefined || referee.messages.ended
    ? null
    : { at: decidedAt + LAST_LOOK, events: [{ type: 'ended' }] };
}

/** The automatic order of a seat in `obeying` that has just been told the time. A seat that has heard of two times must choose. */
export function standingOrder({ header, referee, at }: GameState): TimedEvents<UnstampedEvent> | null {
  if (referee.messages.ended || !Array.isArray(header.obeying)) return null;
  for (const by of header.obeying as readonly Seat[]) {
    const { told, known } = knowledgeOf(referee, by);
    const [value, other] = new Set([...told.keys(), ...known.keys()]);
    const isDue =
      told.size > 0 && other === undefined && !referee.orders.has(armyOf(by)) && !referee.messages.down.has(by);
    if (isDue && value !== undefined)
      return { at, events: [{ type: 'ordered', army: armyOf(by), by, value, standing: true }] };
  }
  return null;
}

/** Whether these arrivals complete the announcement of a chosen time. Copies that are still under way don't count. */
export function completesAnnouncement(state: GameState, arrivals: readonly Engine.UnstampedEvent[]): boolean {
  const { header, referee, messengers } = state;
  // In a campaign, calling last orders early would tell everyone that a time is chosen.
  if (modeOf(header) !== 'night' || referee.chosen.length === 0) return false;
  const arrived = new Set(arrivals.flatMap((event) => (event.type === 'delivered' ? [event.letter] : [])));
  const announcements = [...messengers.values()].filter(
    ({ letter, copy }) => copy === 1 && letterOf(referee.messages, letter)?.kind === 'announce',
  );
  return announcements.length > 0 && announcements.every(({ letter }) => arrived.has(letter));
}

/** Whether these acts leave every army with the order to attack at the same time. In a campaign, any order will do. */
export function completesOrders({ header, referee }: GameState, [act]: readonly UnstampedEvent[]): boolean {
  if (!isNight(header) || act?.type !== 'ordered') return false;
  const others = armiesOf(header.armies).filter((army) => army !== act.army);
  if (modeOf(header) === 'campaign') return others.every((army) => referee.orders.has(army));
  return act.value !== null && others.every((army) => referee.orders.get(army)?.value === act.value);
}

/** Whether the seat has a move to make. An officer who could retry may also wait. */
export function isMoveDue(state: GameState, seat: Seat): boolean {
  const { referee, answered } = state;
  const { letters, undelivered, burnt, down } = referee.messages;
  const all = [...letters.values()];
  if (isAcceptor(seat)) {
    const isOpen = (id: string): boolean => !undelivered.has(id) && !answered.has(id) && !burnt.has(id);
    return all.some((one) => one.to === seat && isRequest(one) && isOpen(one.id));
  }
  const officer = referee.officers[armyOf(seat) - 1];
  if (officer === undefined || down.has(seat)) return false;
  const { told, known } = officer.knowledge;
  const owesOrder = modeOf(state.header) === 'campaign' && !referee.orders.has(armyOf(seat));
  if (told.size > 0) return owesOrder;
  if (known.size > 0) {
    return owesOrder || !all.some(({ from, kind }) => from === seat && kind === 'announce');
  }
  const { highest, promises, accepts } = officer.proposer;
  return highest === 0 || (!accepts.has(highest) && (promises.get(highest)?.size ?? 0) >= referee.quorum);
}
