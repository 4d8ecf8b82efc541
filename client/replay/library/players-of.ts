/** Names those who played a room's last game. Someone who has left, or whose name was deleted, has no name. */
import { personSeated } from '#shared/engine/game/events.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';
import type { Names } from '../../ui/words/named-cast.ts';

const nightIn = ({ campaign, game }: RoomView) => campaign?.nights.find(({ session }) => session === game?.session);

/** The names of everyone who is in the room, played its last night or is in its match's result, by pseudonym. Empty in a solo game. */
export function namesByPseudonym(view: RoomView): ReadonlyMap<string, string> {
  if (isSoloCode(view.code)) return new Map();
  const { seats, watchers, red } = view;
  const people = [
    ...seats,
    ...seats.flatMap(({ partners }) => partners),
    ...watchers,
    red,
    ...(nightIn(view)?.players ?? []),
    ...(view.versus?.match?.left ?? []),
  ];
  return new Map(people.flatMap((one) => (one?.member && one.name !== null ? [[one.member, one.name] as const] : [])));
}

/** The players' names by seat: from the campaign if there is one, else from the record, with `seated` as the fallback. */
export function playersOf(
  view: RoomView,
  seated: RoomView['seats'],
  index: Pick<SessionIndex, 'events'> | undefined,
): Names {
  // Alone among bots, a player is better known by their seat.
  if (isSoloCode(view.code)) return new Map();
  const players = nightIn(view)?.players;
  if (players !== undefined) {
    return new Map(
      players.flatMap(({ place, name }) => (place === 'red' || name === null ? [] : [[place, name] as const])),
    );
  }
  const members = new Map(seated.map(({ seat, member, bot }) => [seat, bot ? null : member]));
  for (const event of index?.events ?? []) if (event.type === 'seated') members.set(event.seat, personSeated(event));
  const people = namesByPseudonym(view);
  return new Map(
    [...members].flatMap(([seat, member]) => {
      const name = people.get(member ?? '') ?? null;
      return name === null ? [] : [[seat, name] as const];
    }),
  );
}

export function redCommanderName(view: RoomView): string | null {
  const night = nightIn(view);
  return (night === undefined ? view.red : night.players.find(({ place }) => place === 'red'))?.name ?? null;
}

/** Where the reader played. `seat` is the seat whose log this page has. */
export function readerPlaceIn(view: RoomView, seat: Seat | null): Seat | 'red' | null {
  const own = nightIn(view)?.players.find(({ member }) => member === view.you.member);
  return own?.place ?? (view.you.role === 'red' ? 'red' : seat);
}
