/** How seats rotate between games, in rooms and in classes: everybody moves on by one place in a ring. */
import type { Outline } from '../game/outline.ts';
import { armyOf, type Seat } from '../game/seats.ts';

/**
 * The order of rotation: army by army, so an officer becomes their own army's general, and a general moves on to the next
 * army. A program is written for one role, so its seat is left out.
 */
export function rotationRing({ seats }: Outline, armies: number, programs: readonly Seat[] = []): readonly Seat[] {
  return seats(armies)
    .filter((seat) => !programs.includes(seat))
    .sort((a, b) => armyOf(a) - armyOf(b));
}

/** The next place in the ring. A place outside the ring stays the same. */
export function nextInRing<Place>(place: Place, ring: readonly Place[]): Place {
  const at = ring.indexOf(place);
  return at === -1 ? place : (ring[(at + 1) % ring.length] ?? place);
}
