/** The stamps that both roles have: orders, dawn, and the announcements of a game that has no other letters. */
import { acceptorsOf, isAcceptor, proposersOf } from '#shared/engine/game/seats.ts';
import { isContested } from '#shared/engine/game/mode.ts';
import type { Request } from '#shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { Offer } from '#client/game/seat/offer.ts';
import { m } from '#messages';
import type { PaxosSubmitter } from '../player-game.ts';
import type { DeskPrompt } from './prompt.ts';
import { lettersOf, timeOptionsIn } from './letters.ts';

export type MoveSender = Pick<PaxosSubmitter, 'submit' | 'paused'>;

/** `shown` is the move that a hint points at. A live battle's desk offers only the announced times, unless `isAll`. */
export function orderOffers(
  { view, retry, idle: { move } }: DeskPrompt,
  shown: PlayerCommand | null,
  sender: MoveSender,
  isAll = false,
): readonly Offer[] {
  const letters = [...view.sent, ...lettersOf(view)];
  const advised = move?.type === 'order' ? move.value : null;
  const retried = retry?.moves.map((one) => (one.type === 'order' ? one.value : null)) ?? [];
  const times = timeOptionsIn(view, letters, advised, ...retried);
  const announced = times.filter(
    (time) => time === advised || letters.some((one) => one.kind === 'announce' && one.value === time),
  );
  const isBrief = isContested(view.header) && !isAll && !retry && announced.length > 0;
  return (isBrief ? announced : [...times, null]).map((value) => ({
    key: `order ${value}`,
    title: value === null ? m.desk_hold() : m.desk_attack({ value }),
    disabled: sender.paused,
    hinted: shown?.type === 'order' && shown.value === value,
    onpress: () => sender.submit({ type: 'order', value }),
  }));
}

/** An officer's choice to do nothing yet. It looks like any move, and sends nothing, so nobody has to press it. */
export function waitOffer(onpress: () => void, pressed?: boolean): Offer {
  const title = pressed === true ? m.desk_waiting() : m.desk_wait_button();
  return { key: 'wait', title, ...(pressed !== undefined && { pressed }), onpress };
}

export function dawnOffers({ view, offersDawn }: DeskPrompt, callDawn: (done: boolean) => void): readonly Offer[] {
  return offersDawn ? [{ key: 'dawn', title: m.lesson_dawn(), onpress: () => callDawn(view.order !== undefined) }] : [];
}

const otherOfficers = ({ view }: DeskPrompt) => proposersOf(view.header.armies).filter((other) => other !== view.seat);

/** The stamps for a game in which announcements are the only letters. */
export function tellOffers(prompt: DeskPrompt, shown: PlayerCommand | null, sender: MoveSender): readonly Offer[] {
  const { view, asked } = prompt;
  const given = asked?.type === 'announce' ? asked : null;
  return timeOptionsIn(view, lettersOf(view), given?.value ?? null).map((value) => ({
    key: `tell ${value}`,
    title: m.letter_announce({ value }),
    hinted: shown?.type === 'announce' && shown.value === value,
    onpress: () => sender.submit({ type: 'announce', to: given?.to ?? otherOfficers(prompt), value }),
  }));
}

export function freeFormDraft(prompt: DeskPrompt, letter: Request | null): PlayerCommand {
  const { header, seat, proposer } = prompt.view;
  if (letter !== null) return { type: 'answer', re: letter.id, entry: {}, reply: null };
  if (header.letters === 'announcements')
    return { type: 'announce', to: otherOfficers(prompt), value: header.wish ?? '' };
  return isAcceptor(seat)
    ? { type: 'write', entry: {} }
    : { type: 'prepare', to: acceptorsOf(header.armies), n: Math.max(1, proposer.highest) };
}
