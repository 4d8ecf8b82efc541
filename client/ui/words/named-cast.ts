import type { Letter } from '#shared/engine/game/message-log.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { m } from '#messages';
import type { Cast } from './protocol-words.ts';
import { capitalised } from './text.ts';

/** The names of the people who play, by seat. A bot's seat has none. */
export type Names = ReadonlyMap<Seat, string>;

/** A cast whose `label` is the player's name, where the seat has one. */
export interface NamedCast extends Cast {
  readonly player: (seat: Seat) => string | null;
  /** "general 2", whoever plays it. */
  readonly seat: Cast['label'];
  readonly names: Names;
  /** Capitalises a sentence, unless it begins with a player's name. */
  readonly sentence: (text: string) => string;
}

export function seatNamesOf({ seats }: Pick<RoomView, 'seats'>): Names {
  return new Map(
    seats.flatMap(({ seat, name, program }) =>
      name === null ? [] : [[seat, program ? m.lobby_program() : name] as const],
    ),
  );
}

export function namedCast(cast: Cast, names: Names = new Map()): NamedCast {
  const player = (seat: Seat): string | null => names.get(seat) ?? null;
  const sentence = (text: string): string =>
    [...names.values()].some((name) => text.startsWith(name)) ? text : capitalised(text);
  return { ...cast, names, sentence, player, seat: cast.label, label: (who) => player(who as Seat) ?? cast.label(who) };
}

/** "general 2 to officer 1". */
export function fromToWords({ from, to }: Pick<Letter, 'from' | 'to'>, { label }: Cast): string {
  return m.letter_way({ from: label(from), to: label(to) });
}
