import type { RoomEvent } from '../../engine/room/events.ts';
import { evolveRoom, NO_ROOM } from '../../engine/room/evolve.ts';
import type { RoomState } from '../../engine/room/state.ts';
import type { Clock } from '../base/clock.ts';
import { inSteps } from '../base/time-slicing.ts';
import type { Store } from '../base/store.ts';
import { roomStream } from '../base/stream-names.ts';
import type { Outlined } from '../../engine/game/outline.ts';

/**
 * The room's last state during this game, before the next game resets the list of who played. Null if the room never had
 * this game. With `withLeavers`, those who left after the game are still members.
 */
export async function roomAsOfGame(
  {
    protocols,
    store,
    clock,
  }: { readonly protocols: Outlined; readonly store: Pick<Store, 'read'>; readonly clock: Pick<Clock, 'soon'> },
  code: string,
  session: string,
  { withLeavers = false } = {},
): Promise<RoomState | null> {
  let room = NO_ROOM;
  let isPast = false;
  const lines = (await store.read(roomStream(code))).flatMap((chunk) => chunk.lines);
  await inSteps(lines, clock, (line) => {
    if (isPast) return;
    const event = JSON.parse(line) as RoomEvent;
    isPast = room.session === session && (event.type === 'begun' || event.type === 'cleared');
    const isSkipped = withLeavers && event.type === 'left' && room.session === session && room.phase === 'over';
    if (!isPast && !isSkipped) room = evolveRoom(protocols, room, event);
  });
  return room.session === session ? room : null;
}
