/** Describes each event of a session, from the full record or from one player's perspective. */
import type { GameEvent } from '../../shared/game/events.ts';
import type { Letter } from '../../shared/game/message-log.ts';
import type { PlayerEvent } from '../../shared/game/redact.ts';
import type { Seat } from '../../shared/game/seats.ts';
import { m } from '../i18n/generated/messages.js';
import { eventWords } from '../words/events.ts';
import type { Words } from '../words/protocol-words.ts';

type Find = (id: string) => Letter | null;

/** Describes every event for stepping, including minor events that lists leave out. */
export function wordsOf(words: Words, event: GameEvent, find: Find, seating?: number): string {
  const listed = eventWords(words, event, find, seating);
  if (listed !== null) return listed;
  if (event.type === 'seated') return m.replay_event_seated({ who: words.cast.label(event.seat) });
  const letter = 'letter' in event && typeof event.letter === 'string' ? find(event.letter) : null;
  if (letter === null) return m.replay_event_other();
  return m.replay_event_departed({ letter: words.letter(letter), to: words.cast.label(letter.to) });
}

/** An event of a player's log that is part of the game, and not a scene's prompt or question. */
export function isOwnEvent({ type }: PlayerEvent): boolean {
  return type !== 'narrated' && type !== 'cued' && type !== 'chose';
}

/** Describes an event that a player caused or received. A player's log leaves out the player's own seat. */
export function ownWords(words: Words, event: PlayerEvent, seat: Seat, find: Find): string {
  const letter = event.type === 'delivered' ? { letter: event.letter.id } : {};
  return wordsOf(words, { seq: 0, by: seat, seat, ...event, ...letter } as unknown as GameEvent, find);
}
