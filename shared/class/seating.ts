/** How students are spread over rooms, and how they change roles between rounds. */
import {
  acceptorOf,
  armyOf,
  isAcceptor,
  isProposer,
  proposerOf,
  seatsOf,
  type Proposer,
  type Seat,
} from '../game/seats.ts';
import type { SeatPlace, Student } from './events.ts';

export interface SeatingRules {
  readonly armies: number;
  /** How to handle the extra students when their number is not a multiple of a room's seats. */
  readonly leftovers: Leftovers;
}

/** A bot for each empty seat; two students on one seat; or students who watch. */
export type Leftovers = 'bots' | 'pairs' | 'watch';

/** A room, and the seats in it at which no student sits, officers first. */
export interface Board {
  readonly room: string;
  readonly free: readonly Seat[];
}

/** The number of new rooms that the students need after the free seats in `boards` are filled. */
export function newRooms(students: number, boards: readonly Board[], { armies, leftovers }: SeatingRules): number {
  const seats = 2 * armies;
  const over = students - boards.reduce((sum, { free }) => sum + free.length, 0);
  if (over <= 0) return 0;
  // With bots, each student gets a seat alone. Without bots, no seat may stay empty unless there is only one room.
  if (leftovers === 'bots') return Math.ceil(over / seats);
  return Math.max(Math.floor(over / seats), boards.length === 0 ? 1 : 0);
}

/**
 * Seats each student in the room with the most free seats. When no seat is free, students join a player on a seat, room
 * by room, or watch. Students are taken in the given order, so shuffle them for random seating. There must be at least
 * one room.
 */
export function spread(
  students: readonly Student[],
  boards: readonly Board[],
  { armies, leftovers }: SeatingRules,
): ReadonlyMap<Student, SeatPlace> {
  const seats = seatsOf(armies);
  const free = boards.map((board) => ({ room: board.room, seats: [...board.free] }));
  const places = new Map<Student, SeatPlace>();
  let over = 0;
  for (const student of students) {
    const widest = free.reduce((most, board) => (board.seats.length > most.seats.length ? board : most));
    const seat = widest.seats.shift();
    if (seat !== undefined) {
      places.set(student, { room: widest.room, seat, role: 'player' });
      continue;
    }
    const { room } = boards[over % boards.length] ?? widest;
    const shared = seats[Math.floor(over / boards.length) % seats.length] ?? null;
    over += 1;
    places.set(
      student,
      leftovers === 'pairs' ? { room, seat: shared, role: 'partner' } : { room, seat: null, role: 'watcher' },
    );
  }
  return places;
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
