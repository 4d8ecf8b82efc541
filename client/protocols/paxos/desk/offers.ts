/** The stamps and cards of a Paxos desk, apart from an officer's round (`choices.ts`) and a general's replies. */
import { acceptorsOf, isAcceptor, proposersOf, type Seat } from '../../../../shared/engine/game/seats.ts';
import { isRequest, type Letter, type Request } from '../../../../shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
import type { Offer } from '../../../game/seat/offer.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Pin } from '../../../ui/board/pieces.ts';
import type { Submission } from '../player-game.ts';
import type { Agenda } from './agenda.ts';
import { isBattle } from './battle.ts';
import { hasReplied, isLateReport, lettersOf, pinOf, sendingPin, timesIn } from './pins.ts';

type Sender = Pick<Submission, 'submit' | 'paused'>;

/** `shown` is the move that a hint points at. `isBrief`: once a time has been announced, offer nothing else. */
export function orderOffers(
  { view, idle: { move } }: Agenda,
  shown: PlayerCommand | null,
  sender: Sender,
  isBrief = false,
): readonly Offer[] {
  const letters = [...view.sent, ...lettersOf(view)];
  const advised = move?.type === 'order' ? move.value : null;
  const times = timesIn(view, letters, advised);
  const announced = times.filter(
    (time) => time === advised || letters.some((one) => one.kind === 'announce' && one.value === time),
  );
  return (isBrief && announced.length > 0 ? announced : [...times, null]).map((value) => ({
    key: `order ${value}`,
    title: value === null ? m.desk_hold() : m.desk_attack({ value }),
    disabled: sender.paused,
    hinted: shown?.type === 'order' && shown.value === value,
    onpress: () => sender.submit({ type: 'order', value }),
  }));
}

export function dawnOffers({ view, offersDawn }: Agenda, callDawn: (done: boolean) => void): readonly Offer[] {
  return offersDawn ? [{ key: 'dawn', title: m.lesson_dawn(), onpress: () => callDawn(view.order !== undefined) }] : [];
}

/** For a game of announcements alone. */
export function tellOffers(
  { view, pinned, asked }: Agenda,
  shown: PlayerCommand | null,
  sender: Sender,
): readonly Offer[] {
  const given = asked?.type === 'announce' ? asked : null;
  const to = given?.to ?? proposersOf(view.header.armies).filter((other) => other !== view.seat);
  const letters = pinned.map(({ letter }) => letter);
  return timesIn(view, letters, given?.value ?? null).map((value) => ({
    key: `tell ${value}`,
    title: m.letter_announce({ value }),
    hinted: shown?.type === 'announce' && shown.value === value,
    onpress: () => sender.submit({ type: 'announce', to, value }),
  }));
}

/** The cards on a seat's hill. A general who hasn't answered the last request has one that sends it again. */
export function cardsOf(agenda: Agenda, from: Seat, sender: Sender): readonly Pin[] {
  const { view, cast, pinned, idle, mayWrite, isLed, isReplay } = agenda;
  const { header, proposer, sent, ended, order } = view;
  const [who, last] = [cast.label(from), sent.at(-1)];
  // Elsewhere, noticing that a promise is stale is left to the player.
  const isFaded = (letter: Letter): boolean =>
    isBattle(header) && header.level !== 'exam' && letter.kind === 'promise' && letter.n < proposer.highest;
  const cards = pinned
    .filter(({ letter }) => letter.from === from)
    .map((pin): Pin => ({
      ...pinOf(pin, who, isBattle(header) && isLateReport(view, pin.letter)),
      ...(isFaded(pin.letter) && { look: 'old' }),
    }));
  const mayResend = mayWrite && !isLed && !ended && !isReplay && !(order !== undefined && idle.waits);
  if (last === undefined || !isRequest(last) || !isAcceptor(from) || !mayResend || hasReplied(view, from, last))
    return cards;
  const wasAsked = sent.some((one) => one.kind === last.kind && one.n === last.n && one.to === from);
  const request = { to: [from], n: last.n };
  const send = (): void =>
    sender.submit(
      last.kind === 'accept' ? { type: 'accept', ...request, value: last.value } : { type: 'prepare', ...request },
    );
  return [sendingPin(last, who, wasAsked ? m.desk_no_reply() : '', sender.paused ? undefined : send), ...cards];
}

/** The move with which Write freely opens. */
export function freeDraft({ view: { header, seat, proposer }, far }: Agenda, letter: Request | null): PlayerCommand {
  if (letter !== null) return { type: 'answer', re: letter.id, entry: {}, reply: null };
  if (header.letters === 'announcements') return { type: 'announce', to: far, value: header.wish ?? '' };
  return isAcceptor(seat)
    ? { type: 'write', entry: {} }
    : { type: 'prepare', to: acceptorsOf(header.armies), n: Math.max(1, proposer.highest) };
}
