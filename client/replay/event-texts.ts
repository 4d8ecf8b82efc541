/** Describes each event of a session, from the full record or from one player's perspective. */
import type { GameEvent } from '../../shared/paxos/play/events.ts';
import type { PlayerEvent } from '../../shared/paxos/play/redact.ts';
import type { Letter } from '../../shared/paxos/letters.ts';
import type { Seat } from '../../shared/game/seats.ts';
import { m } from '../i18n/generated/messages.js';
import { seatLabel } from '../words/judge.ts';
import { letterLabel } from '../paxos/words/letters.ts';
import { eventWords } from '../words/events.ts';
import paxosWords from '../paxos/words/words.ts';

type Find = (id: string) => Letter | null;

/** Describes every event for stepping, including minor events that lists leave out. */
export function wordsOf(event: GameEvent, find: Find, seating?: number): string {
  const words = eventWords(paxosWords, event, find, seating);
  if (words !== null) return words;
  if (event.type === 'seated') return m.replay_event_seated({ who: seatLabel(event.seat) });
  const letter = 'letter' in event && typeof event.letter === 'string' ? find(event.letter) : null;
  if (letter === null) return m.replay_event_other();
  return m.replay_event_departed({ letter: letterLabel(letter), to: seatLabel(letter.to) });
}

/** An event of a player's log that is part of the game, and not a scene's prompt or question. */
export type OwnEvent = Exclude<PlayerEvent, { readonly type: 'narrated' | 'cued' | 'chose' }>;

export function isOwnEvent(event: PlayerEvent): event is OwnEvent {
  return event.type !== 'narrated' && event.type !== 'cued' && event.type !== 'chose';
}

/** Describes an event that a player caused or received. */
export function ownWords(event: OwnEvent, seat: Seat, find: Find): string {
  const own = { seq: 0, at: event.at };
  switch (event.type) {
    case 'voted':
      return m.replay_event_voted({ n: event.vote.n, value: event.vote.value });
    case 'delivered':
      return wordsOf({ ...own, type: 'delivered', letter: event.letter.id, copy: 1 }, () => event.letter);
    case 'ordered':
      return wordsOf({ ...own, type: 'ordered', army: Number(seat.slice(1)), by: event.by, value: event.value }, find);
    case 'sent':
      return wordsOf({ ...event, ...own }, find);
    case 'answered':
    case 'wrote':
    case 'claimed':
      return wordsOf({ ...event, ...own, by: seat } as GameEvent, find);
    case 'crashed':
    case 'recovered':
      return wordsOf({ ...event, ...own, seat }, find);
    case 'paused':
    case 'resumed':
    case 'dawn':
    case 'ended':
      return wordsOf({ ...event, ...own }, find);
  }
}
