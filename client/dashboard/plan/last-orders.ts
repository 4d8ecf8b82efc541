/** The time left for a class's last orders. */
import type { Rooms } from '../../class/entered-rooms.ts';

/** The longest time left in any room, in seconds. Null if no room is taking last orders. */
export function lastOrdersLeft(rooms: Rooms): number | null {
  const left = [...rooms.values()].flatMap((room) => {
    const { view, ends } = room;
    return view?.phase === 'playing' && view.game !== null && ends !== null
      ? [(ends - room.now()) / view.game.speed]
      : [];
  });
  return left.length === 0 ? null : Math.max(0, Math.ceil(Math.max(...left) / 1000));
}
