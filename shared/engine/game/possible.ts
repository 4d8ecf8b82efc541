/**
 * What is physically impossible is refused and never logged, whoever asks (SPEC.md, "Impossible events"). What merely
 * breaks the rules is possible, and the protocol's referee judges it.
 */
import type { Answered, Captured, Crashed, Delivered, Ended, Recovered, Sent, Unstamped, Wrote } from './events.ts';
import { isDelivered, letterOf, type Letter, type MessageLog, type ReplyLetter } from './message-log.ts';
import type { Outline } from './outline.ts';
import type { Seat } from './seats.ts';

export type ImpossibleCode =
  /** An event after `ended`. */
  | 'after-end'
  /** A seat that this game doesn't have, or one that can't perform this act. */
  | 'unknown-seat'
  /** A letter of a kind that can't be sent in that direction. */
  | 'wrong-way'
  | 'id-reused'
  | 'letter-unknown'
  | 'not-addressee'
  | 'not-own-army'
  /** A move by, a delivery to, or a raid on a seat that is down. */
  | 'seat-down'
  | 'seat-up'
  /** An answer to a letter that never arrived, or was burnt. */
  | 'not-delivered'
  /** A reply that isn't from the answering seat, isn't to the letter's sender, or doesn't name the letter. */
  | 'reply-misaddressed'
  /** A reply with another number (or, for accepted, another value) than the letter's. */
  | 'reply-misnumbered'
  /** A reply of a kind that does not answer this letter. */
  | 'reply-unfit';

export interface Impossible {
  readonly code: ImpossibleCode;
  readonly params: Readonly<Record<string, string | number>>;
}

/** A protocol's letters: who may send which to whom, and what answers what. */
export interface Routing {
  readonly outline: Pick<Outline, 'armies' | 'seats'>;
  /** The kinds of reply to each kind of letter. */
  readonly replies: Readonly<Record<string, readonly string[]>>;
  /** Whether this letter may leave in a `sent` event. */
  readonly maySend: (letter: Letter) => boolean;
}

export type PhysicalEvent = Unstamped<Sent | Delivered | Captured | Answered | Wrote | Crashed | Recovered | Ended>;

export function impossibilityOf(routing: Routing, messages: MessageLog, event: PhysicalEvent): Impossible | null {
  if (messages.ended) return refuse('after-end', {});
  switch (event.type) {
    case 'sent':
      return impossibleToSend(routing, messages, event.letter);
    case 'delivered':
    case 'captured': {
      const letter = letterOf(messages, event.letter);
      if (letter === null) return refuse('letter-unknown', { id: event.letter });
      return event.type === 'delivered' ? seatDown(messages, letter.to) : null;
    }
    case 'answered':
      return whyUnableToMove(routing, messages, event.by) ?? impossibleToAnswer(routing, messages, event);
    case 'wrote':
      return whyUnableToMove(routing, messages, event.by);
    case 'crashed':
      return whyUnableToMove(routing, messages, event.seat);
    case 'recovered': {
      const { seat } = event;
      return unknownSeat(routing, messages, seat) ?? (messages.down.has(seat) ? null : refuse('seat-up', { seat }));
    }
    case 'ended':
      return null;
  }
}

function impossibleToSend(routing: Routing, messages: MessageLog, letter: Letter): Impossible | null {
  const { id, kind, from, to } = letter;
  const noSeat = whyUnableToMove(routing, messages, from) ?? unknownSeat(routing, messages, to);
  if (noSeat) return noSeat;
  if (!routing.maySend(letter)) return refuse('wrong-way', { kind, from, to });
  return messages.letters.has(id) ? refuse('id-reused', { id }) : null;
}

function impossibleToAnswer(
  routing: Routing,
  messages: MessageLog,
  { by, re, reply }: Unstamped<Answered>,
): Impossible | null {
  const letter = letterOf(messages, re);
  if (letter === null) return refuse('letter-unknown', { id: re });
  if (letter.to !== by) return refuse('not-addressee', { id: re, to: letter.to, by });
  if (!isDelivered(messages, re) || messages.burnt.has(re)) return refuse('not-delivered', { id: re });
  if (reply === null) return null;
  return (
    unfit(routing, letter, reply) ?? (messages.letters.has(reply.id) ? refuse('id-reused', { id: reply.id }) : null)
  );
}

function unfit({ replies }: Routing, letter: Letter, reply: ReplyLetter): Impossible | null {
  const { id } = reply;
  if (replies[letter.kind]?.includes(reply.kind) !== true) {
    return refuse('reply-unfit', { kind: reply.kind, answers: letter.kind });
  }
  if (reply.re !== letter.id) return refuse('reply-misaddressed', { id, want: letter.id });
  if (reply.from !== letter.to) return refuse('reply-misaddressed', { id, want: letter.to });
  return reply.to === letter.from ? null : refuse('reply-misaddressed', { id, want: letter.from });
}

export function whyUnableToMove(routing: Routing, messages: MessageLog, seat: Seat): Impossible | null {
  return unknownSeat(routing, messages, seat) ?? seatDown(messages, seat);
}

export function unknownSeat({ outline }: Routing, { armies }: MessageLog, seat: Seat): Impossible | null {
  return outline.seats(armies).includes(seat) ? null : refuse('unknown-seat', { seat, armies });
}

function seatDown({ down }: MessageLog, seat: Seat): Impossible | null {
  return down.has(seat) ? refuse('seat-down', { seat }) : null;
}

function refuse(code: ImpossibleCode, params: Impossible['params']): Impossible {
  return { code, params };
}
