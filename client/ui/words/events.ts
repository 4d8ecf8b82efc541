/** Event texts for a host who watches the whole game. Null for an event that needs no line of its own. */
import type { Mishap } from '#shared/engine/diagram/space-time.ts';
import type { GameEvent } from '#shared/engine/game/events.ts';
import type { Letter } from '#shared/engine/game/message-log.ts';
import { m } from '#messages';
import type { Cast, Words } from './protocol-words.ts';

type AnyEvent = { readonly type: string; readonly at: number };
type Find = (id: string) => Letter | null;

/** The game time at which the players sat down. A prologue comes before it. */
export function seatingTime(seen: readonly { readonly event: AnyEvent }[]): number {
  return seen.find(({ event }) => event.type === 'seated')?.event.at ?? 0;
}

/** `seating`: the game's `seatingTime`. */
export function eventWords(words: Words, any: AnyEvent, find: Find, seating = 0): string | null {
  const event = any as GameEvent;
  const { cast } = words;
  const retold = words.retell?.(any, cast, find);
  if (retold) return retold;
  const ofLetter = (letter: Letter | null, say: OfLetter): string | null =>
    letter && say({ letter: words.letter(letter), from: cast.label(letter.from), to: cast.label(letter.to) });
  switch (event.type) {
    case 'sent': {
      const { from, to } = event.letter;
      return m.watch_sent({ who: cast.label(from), letter: words.letter(event.letter), to: cast.label(to) });
    }
    case 'delivered':
      return ofLetter(find(event.letter), m.watch_delivered);
    case 'captured':
      return ofLetter(find(event.letter), m.watch_captured);
    case 'departed':
      if (event.copy > 1) return ofLetter(find(event.letter), m.watch_copied);
      return event.due === null ? ofLetter(find(event.letter), m.watch_waits) : null;
    case 'diverted':
      return ofLetter(find(event.letter), divertedWords(event));
    case 'answered': {
      const asked = find(event.re);
      const letter = asked === null ? event.re : words.letter(asked);
      const who = cast.label(event.by);
      return event.reply === null
        ? m.watch_kept_silent({ who, letter })
        : m.watch_answered({ who, letter, reply: words.letter(event.reply) });
    }
    case 'wrote':
      if (event.world === true) return mishapWords({ seat: event.by, what: 'rain' }, cast);
      return m.watch_wrote({ who: cast.label(event.by), notebook: words.notebook(event.notebook) });
    case 'seated':
      if (event.program === true && !event.bot) return m.watch_program({ who: cast.label(event.seat) });
      // The initial players are already shown beside the list.
      return event.bot && event.at > seating ? m.watch_bot({ who: cast.label(event.seat) }) : null;
    case 'crashed':
      return mishapWords({ seat: event.seat, what: 'raid' }, cast);
    case 'recovered':
      return mishapWords({ seat: event.seat, what: 'recovery' }, cast);
    case 'stepped':
    case 'cued':
    case 'chose':
      return null;
    case 'paused':
      return m.watch_paused();
    case 'resumed':
      return m.watch_resumed();
    case 'dawn':
      return m.watch_dawn();
    case 'ended':
      return m.watch_ended();
    default:
      return words.move?.(any, cast) ?? null;
  }
}

export function mishapWords({ seat, what }: Mishap, cast: Cast): string {
  return { rain: m.watch_rain, raid: m.watch_raided, recovery: m.watch_recovered }[what]({ who: cast.label(seat) });
}

type OfLetter = (params: { readonly letter: string; readonly from: string; readonly to: string }) => string;

function divertedWords({ due, fate }: Extract<GameEvent, { type: 'diverted' }>): OfLetter {
  if (fate === 'capture') return m.watch_doomed;
  return due === null ? m.watch_held : m.watch_sent_on;
}

export function formatGameTime(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

export const SHOWN = 12;

/** "event 9", or "events 9, 14, 20", the first dozen of a long list. */
export function eventNumbersWords(seqs: readonly number[]): string {
  if (seqs.length === 1) return m.at_event({ seq: seqs[0] ?? 0 });
  const shown = m.at_events({ list: seqs.slice(0, SHOWN).join(m.list_comma()) });
  return seqs.length > SHOWN ? `${shown} ${m.and_more({ count: seqs.length - SHOWN })}` : shown;
}
