/** Free play in a protocol whose outline has a `seating`: the game grows with the company, and seats rotate. */
import { outlineOf, type Named } from '../protocols.ts';
import type { Sight } from './state.ts';

export interface Seating {
  readonly armies: number;
  /** In order of rotation. Bots take the seats that are left over, and people who are left over watch. */
  readonly places: readonly Sight[];
}

/** Null if the protocol's seats don't depend on the number of people. */
export function seatingFor(named: Named, people: number): Seating | null {
  const { seating, seats } = outlineOf(named);
  if (seating === undefined) return null;
  const { armies, red } = seating(people);
  return { armies, places: red ? [...seats(armies), 'red'] : seats(armies) };
}

/** The place that follows this one in the next game. */
export function placeAfter<Place>(place: Place, places: readonly Place[]): Place {
  return places[(places.indexOf(place) + 1) % places.length] ?? place;
}
