/** Decides which views of a finished game a person may share. People may share only the views that they may see. */
import { memberWith, type RoomState } from '../../shared/room/state.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { Offer } from '../../shared/wire/shares.ts';

export interface Asker {
  readonly tokenHash: string;
  /** The room's host, or the instructor of its class. */
  readonly host: boolean;
}

/** `room`: the last state of the room while this game was its current game. */
export function mayShare({ tokenHash, host }: Asker, room: RoomState, seats: readonly Seat[]): Omit<Offer, 'days'> {
  const sight = room.held.get(tokenHash) ?? null;
  // A player still belongs to the room after moving on to the next room.
  const belongs = sight !== null || memberWith(room, tokenHash) !== null;
  const wasNight = sight !== null && !room.withheld && room.nights.at(-1)?.session === room.session;
  if (room.phase === 'over' && (host || wasNight || (room.released && belongs))) return { everything: true, seats };
  const own: readonly Seat[] = sight === null || sight === 'red' ? [] : [sight];
  return { everything: false, seats: own };
}
