/** Event texts for a host who watches the whole game. Null for an event that needs no line of its own. */
import type { Mishap } from '../../shared/diagram/space-time.ts';
import type { GameEvent } from '../../shared/paxos/play/events.ts';
import type { Letter } from '../../shared/paxos/letters.ts';
import type { Notebook } from '../../shared/paxos/notebook.ts';
import { m } from '../i18n/generated/messages.js';
import { seatLabel } from './judge.ts';
import { letterLabel } from '../paxos/words/letters.ts';

type Find = (id: string) => Letter | null;

/** The game time at which the players sat down. A prologue comes before it. */
export function seatingTime(seen: readonly { readonly event: GameEvent }[]): number {
  return seen.find(({ event }) => event.type === 'seated')?.event.at ?? 0;
}

/** `seating`: the game's `seatingTime`. */
export function eventWords(event: GameEvent, find: Find, seating = 0): string | null {
  switch (event.type) {
    case 'sent': {
      const { from, to } = event.letter;
      return m.watch_sent({ who: seatLabel(from), letter: letterLabel(event.letter), to: seatLabel(to) });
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
      const letter = asked === null ? event.re : letterLabel(asked);
      const who = seatLabel(event.by);
      return event.reply === null
        ? m.watch_kept_silent({ who, letter })
        : m.watch_answered({ who, letter, reply: letterLabel(event.reply) });
    }
    case 'wrote':
      if (event.world === true) return mishapWords({ seat: event.by, what: 'rain' });
      return m.watch_wrote({ who: seatLabel(event.by), notebook: notebookWords(event.notebook) });
    case 'claimed':
      return m.watch_claimed({ who: seatLabel(event.by), n: event.n, value: event.value });
    case 'ordered': {
      const who = seatLabel(event.by);
      return event.value === null ? m.watch_ordered_hold({ who }) : m.watch_ordered({ who, value: event.value });
    }
    case 'seated':
      if (event.program === true && !event.bot) return m.watch_program({ who: seatLabel(event.seat) });
      // The initial players are already shown beside the list.
      return event.bot && event.at > seating ? m.watch_bot({ who: seatLabel(event.seat) }) : null;
    case 'crashed':
      return mishapWords({ seat: event.seat, what: 'raid' });
    case 'recovered':
      return mishapWords({ seat: event.seat, what: 'recovery' });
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
  }
}

export function mishapWords({ seat, what }: Mishap): string {
  return { rain: m.watch_rain, raid: m.watch_raided, recovery: m.watch_recovered }[what]({ who: seatLabel(seat) });
}

type OfLetter = (params: { readonly letter: string; readonly from: string; readonly to: string }) => string;

function ofLetter(letter: Letter | null, words: OfLetter): string | null {
  if (letter === null) return null;
  return words({ letter: letterLabel(letter), from: seatLabel(letter.from), to: seatLabel(letter.to) });
}

function divertedWords({ due, fate }: Extract<GameEvent, { type: 'diverted' }>): OfLetter {
  if (fate === 'capture') return m.watch_doomed;
  return due === null ? m.watch_held : m.watch_sent_on;
}

export function notebookWords({ promised, accepted }: Notebook): string {
  return accepted === null
    ? m.watch_notebook_nothing({ promised })
    : m.watch_notebook({ promised, n: accepted.n, value: accepted.value });
}

/** Game time as minutes and seconds. */
export function formatGameTime(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
