/** How the commands of clients up to version 4 rotate a class's seats between single games. */
import type { RoomPlaces } from '../../class/state/seating.ts';
import type { Outline } from '../../engine/game/outline.ts';
import {
  acceptorOf,
  armyOf,
  isAcceptor,
  isProposer,
  proposerOf,
  type Proposer,
  type Seat,
} from '../../engine/game/seats.ts';
import { nextInRing, rotationRing } from '../../engine/room/rotation.ts';

/** A pair moves together, and in Paxos people get the officers' seats first. */
export function oldRotation(outline: Outline, armies: number, places: RoomPlaces): RoomPlaces {
  const taken = [...places.values()].flatMap(({ role, seat }) => (role === 'player' ? (seat ?? []) : []));
  const swapped = outline.seating === undefined ? nextSeats(taken, armies) : null;
  const next = (seat: Seat): Seat =>
    swapped === null ? nextInRing(seat, rotationRing(outline, armies)) : (swapped.get(seat) ?? seat);
  return new Map([...places].map(([student, place]) => [student, { ...place, seat: place.seat && next(place.seat) }]));
}

/**
 * Maps each player's seat in a room to their seat in the next round. Generals become officers, and officers become the
 * generals of their own armies. Bots should answer rather than propose. So if bots have seats, some officers move to
 * the next army instead.
 */
export function nextSeats(seats: readonly Seat[], armies: number): ReadonlyMap<Seat, Seat> {
  const after = (seat: Seat): Proposer => proposerOf((armyOf(seat) % armies) + 1);
  const generals = seats.filter(isAcceptor);
  const officers = seats.filter(isProposer);
  const stay = Math.min(seats.length, armies) - generals.length;
  const next = new Map<Seat, Seat>(
    officers.map((seat, i) => [seat, i < stay ? after(seat) : acceptorOf(armyOf(seat))]),
  );
  const taken = new Set(next.values());
  for (const general of generals) {
    let seat = after(general);
    while (taken.has(seat)) seat = after(seat);
    taken.add(seat);
    next.set(general, seat);
  }
  return next;
}
