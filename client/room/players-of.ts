/** Names those who played a room's last game. Someone who has left, or whose name was deleted, has no name. */
import { personSeated } from '../../shared/game/events.ts';
import type { SessionIndex } from '../../shared/replay/session-index.ts';
import type { RoomView } from '../../shared/wire/room-view.ts';
import { isAlone } from '../net/alone-room-code.ts';
import type { Names } from '../parts/cast.ts';

/** The record says who sat where. Without it, `seated` does. */
export function playersOf(view: RoomView, seated: RoomView['seats'], index: SessionIndex | undefined): Names {
  // Alone among bots, a player is better known by their seat.
  if (isAlone(view.code)) return new Map();
  const members = new Map(seated.map(({ seat, member, bot }) => [seat, bot ? null : member]));
  for (const event of index?.events ?? []) if (event.type === 'seated') members.set(event.seat, personSeated(event));
  const people = [...view.seats, ...view.seats.flatMap(({ partners }) => partners), ...view.watchers, view.red];
  return new Map(
    [...members].flatMap(([seat, member]) => {
      const name = people.find((one) => member !== null && one?.member === member)?.name ?? null;
      return name === null ? [] : [[seat, name] as const];
    }),
  );
}
