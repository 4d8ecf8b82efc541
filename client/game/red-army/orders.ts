/** What a commander's tap on a letter can do, and how the screen words it. */
import { RED_MOVE_MS, type RedCommand } from '#shared/engine/game/commands.ts';
import { m } from '#messages';
import type { LetterFace } from '../../ui/words/protocol-words.ts';
import type { MessengerInFlight } from './messenger.ts';

export type Order = Exclude<RedCommand['type'], 'release'>;

/** What limits a commander: a night's few captures, the moves of a game against friends, or nothing. */
export type Limit = 'captures' | 'moves' | 'none';

export const ORDERS: Readonly<Record<Limit, readonly Order[]>> = {
  captures: ['capture'],
  moves: ['capture', 'hold', 'copy'],
  none: ['capture', 'hold', 'delay', 'copy'],
};

const DELAY_MS = 10_000;

/** Without a limit, a hold lasts until the letter is released, which the same order does. */
export function commandFor(order: Order, { letter, copy, held }: MessengerInFlight, limit: Limit): RedCommand {
  if (order === 'delay') return { type: order, letter, copy, by: DELAY_MS };
  return { type: order === 'hold' && held && limit === 'none' ? 'release' : order, letter, copy };
}

/** Moves are scarce, so there each stamp says what it buys. */
export function stampOf(order: Order, limit: Limit): LetterFace {
  const isPaid = limit === 'moves';
  switch (order) {
    case 'capture':
      return { title: m.watch_capture(), detail: isPaid ? m.red_capture_buys() : '' };
    case 'hold':
      return { title: m.watch_hold(), detail: isPaid ? m.red_hold_buys({ seconds: RED_MOVE_MS.hold / 1000 }) : '' };
    case 'delay':
      return { title: m.watch_delay(), detail: m.room_seconds({ seconds: DELAY_MS / 1000 }) };
    case 'copy':
      return { title: m.watch_copy_it(), detail: isPaid ? m.red_copy_buys() : '' };
  }
}

/** Reports a command that has been carried out. */
export function resultWords({ type }: RedCommand, way: string): string {
  return {
    capture: m.red_says_captured,
    hold: m.red_says_held,
    release: m.red_says_goes,
    delay: m.red_says_slowed,
    copy: m.red_says_copied,
  }[type]({ way });
}
