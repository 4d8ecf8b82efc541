/** The messengers that cross a seat's valley. They follow from the player's own letters, and so show nothing of any letter's fate. */
import type { PlayerView } from '#shared/engine/game/view.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Walker } from '../../ui/board/pieces.ts';

/** Only this many recent letters are considered, because earlier messengers have long since arrived. */
const LATEST = 6;

/** The messengers who have brought a letter from a far seat since this game time. */
export function arrivingMessengers({ received }: PlayerView, far: readonly Seat[], since: number): readonly Walker[] {
  return [...received.values()]
    .slice(-LATEST)
    .filter(({ letter, firstAt }) => firstAt > since && far.includes(letter.from))
    .map(({ letter }) => ({ key: letter.id, seat: letter.from, way: 'home' }));
}
