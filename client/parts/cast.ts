/** Lets components name seats as the game on screen does, without each being told its protocol and its players. */
import { getContext, setContext } from 'svelte';
import type { Seat } from '../../shared/game/seats.ts';
import type { Named } from '../../shared/game/protocol-id.ts';
import type { RoomView } from '../../shared/wire/room-view.ts';
import { m } from '../i18n/generated/messages.js';
import { castOf } from '../protocols.ts';
import type { Cast } from '../words/protocol-words.ts';
import { capitalised } from '../words/text.ts';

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

export function namesAt({ seats }: Pick<RoomView, 'seats'>): Names {
  return new Map(
    seats.flatMap(({ seat, name, program }) =>
      name === null ? [] : [[seat, program ? m.lobby_program() : name] as const],
    ),
  );
}

const CAST = Symbol('cast');

export function namedCast(named: Named, names: Names = new Map()): NamedCast {
  const cast = castOf(named);
  const player = (seat: Seat): string | null => names.get(seat) ?? null;
  const sentence = (text: string): string =>
    [...names.values()].some((name) => text.startsWith(name)) ? text : capitalised(text);
  return { ...cast, names, sentence, player, seat: cast.label, label: (who) => player(who as Seat) ?? cast.label(who) };
}

/** Without `names`, seats are nameless again below this component, as they must be in a position from another game. */
export function provideCast(named: () => Named, names?: () => Names): void {
  setContext(CAST, () => namedCast(named(), names?.()));
}

/** Call it during component initialisation. It follows a change of protocol or of players, and defaults to Paxos. */
export function castHere(): NamedCast {
  const current = getContext<(() => NamedCast) | undefined>(CAST) ?? (() => namedCast({}));
  return new Proxy({} as NamedCast, { get: (_, key: keyof NamedCast) => current()[key] });
}
