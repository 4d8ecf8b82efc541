/** Counts the matching letter events that a player has seen. Players see their own letters sent and others arrive. */
import { matches } from '../../game/network.ts';
import type { LetterEvent } from '../play/script.ts';
import type { PlayerView } from '../play/view.ts';
import type { Seat } from '../../game/seats.ts';

/** The seat that sees the event: the sender for `sent`, otherwise the recipient. */
export function witnessOf({ type, from, to }: LetterEvent): Seat | undefined {
  return type === 'sent' ? from : to;
}

export function timesSeen({ sent, received }: PlayerView, moment: LetterEvent): number {
  const met = [...received.values()].filter(({ letter }) => matches(moment, letter));
  switch (moment.type) {
    case 'sent':
      return sent.filter((letter) => matches(moment, letter)).length;
    case 'delivered':
      return met.reduce((sum, { arrivals }) => sum + arrivals, 0);
    case 'answered':
      return met.filter(({ answered }) => answered).length;
  }
}

export function hasCome(view: PlayerView, moment: LetterEvent): boolean {
  return timesSeen(view, moment) >= (moment.times ?? 1);
}
