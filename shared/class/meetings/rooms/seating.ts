/** How students are spread over rooms, and how they change roles between rounds. */
import type { Outline } from '#shared/engine/game/outline.ts';
import { armyOf, type Seat } from '#shared/engine/game/seats.ts';
import { nextInRing, rotationRing } from '#shared/engine/room/rotation.ts';
import { seatingFor } from '#shared/engine/room/seating.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { memo } from '../../base/collections.ts';
import type { LeftoverPolicy, SeatPlace, Student } from '../../base/people.ts';
import type { MeetingsState } from '../types.ts';

export interface SeatingRules {
  readonly seats: readonly Seat[];
  readonly leftovers: LeftoverPolicy;
}

/** A room, and the seats in it at which no student sits, officers first. */
export interface RoomVacancies {
  readonly room: string;
  readonly free: readonly Seat[];
}

/** The number of new rooms that the students need after the free seats in `boards` are filled. */
export function newRoomsNeeded(students: number, boards: readonly RoomVacancies[], rules: SeatingRules): number {
  const seats = rules.seats.length;
  const leftovers = rules.leftovers;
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
export function spreadOverRooms(
  students: readonly Student[],
  boards: readonly RoomVacancies[],
  { seats, leftovers }: SeatingRules,
): ReadonlyMap<Student, SeatPlace> {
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

export type RoomPlaces = ReadonlyMap<Student, SeatPlace>;

export function studentsOnSeat(
  places: RoomPlaces,
  seat: SeatPlace['seat'],
  role: SeatPlace['role'],
): readonly Student[] {
  return [...places].filter(([, place]) => place.seat === seat && place.role === role).map(([student]) => student);
}

/** Where two share a seat, the partner moves on and the player stays behind as a partner, so all take turns. */
export function rotatePlaces(outline: Outline, armies: number, places: RoomPlaces): RoomPlaces {
  const ring = rotationRing(outline, armies);
  const next = new Map(places);
  for (const [player, place] of places) {
    if (place.role !== 'player' || place.seat === null) continue;
    const [partner] = studentsOnSeat(places, place.seat, 'partner');
    next.set(partner ?? player, { ...place, seat: nextInRing(place.seat, ring) });
    if (partner !== undefined) next.set(player, { ...place, role: 'partner' });
  }
  return next;
}

/** Whether each room's game is sized to the number of its students. Otherwise, as in a lesson, all rooms have the same seats. */
export function isSizedToGroup(outline: Outline, settings: RoomSettings): boolean {
  return settings.lesson === undefined && outline.seating !== undefined;
}

/** The number of students in a room. At the `usual` size there is no red army, so everybody plays. Leftovers raise it to `most`. */
export const GROUP_SIZE = { usual: 4, most: 6 };

/** Fewer latecomers than this join the existing rooms, instead of getting a new room that would be mostly bots. */
export const FEWEST_IN_NEW_ROOM = 3;

type Placed = Iterable<{ readonly place: SeatPlace | null }>;

/** The settings of one of a class's rooms. `students` are those of the whole class. */
export function settingsIn(outline: Outline, settings: RoomSettings, students: Placed, room: string): RoomSettings {
  if (!isSizedToGroup(outline, settings)) return settings;
  const places = [...students].flatMap(({ place }) => (place?.room === room ? [place] : []));
  const seated = places.map(({ seat }) => (seat === null ? 0 : armyOf(seat)));
  return { ...settings, armies: Math.max(seatingFor(outline, places.length)?.armies ?? 0, ...seated) };
}

export function seatsIn(outline: Outline, settings: RoomSettings, students: Placed, room: string): readonly Seat[] {
  return outline.seats(settingsIn(outline, settings, students, room).armies);
}

/**
 * Seats a room's students in the game that fits their number. Those who have a place in it keep it, or with `rotate` move
 * on to the next one. If there are too many people, the last ones become players' partners.
 */
export function seatGroup(
  outline: Outline,
  room: string,
  company: ReadonlyMap<Student, SeatPlace | null>,
  rotate: boolean,
): ReadonlyMap<Student, SeatPlace> {
  const sights = seatingFor(outline, company.size)?.places ?? [];
  const seats = sights.filter((sight) => sight !== 'red');
  const slots = Array.from({ length: Math.max(sights.length, company.size) }, (_, i): SeatPlace => {
    const sight = sights[i];
    if (sight === undefined) return { room, seat: seats[(i - sights.length) % seats.length] ?? null, role: 'partner' };
    return sight === 'red' ? { room, seat: null, role: 'red' } : { room, seat: sight, role: 'player' };
  });
  const seated = slots.map((): Student | null => null);
  const unplaced = [...company].filter(([student, place]) => {
    const own = slots.findIndex(
      ({ seat, role }, i) => seated[i] === null && seat === place?.seat && role === place.role,
    );
    if (own !== -1) seated[own] = student;
    return own === -1;
  });
  for (const [student] of unplaced) seated[seated.indexOf(null)] = student;
  return new Map(
    slots.flatMap((slot, i) => {
      const student = seated[i] ?? null;
      return student === null ? [] : [[student, rotate ? nextInRing(slot, slots) : slot] as const];
    }),
  );
}

interface Seated {
  readonly student: Student;
  readonly token: string;
  readonly place: SeatPlace;
}

interface Places {
  readonly waiting: number;
  /** Each room's students, in order of arrival. */
  readonly byRoom: ReadonlyMap<string, readonly Seated[]>;
}

const PLACES = memo<Places>();

export function placesOf({ students }: Pick<MeetingsState, 'students'>): Places {
  return PLACES([students], () => {
    const byRoom = new Map<string, readonly Seated[]>();
    let waiting = 0;
    for (const [student, { token, place }] of students) {
      if (place === null) waiting += 1;
      else byRoom.set(place.room, [...(byRoom.get(place.room) ?? []), { student, token, place }]);
    }
    return { waiting, byRoom };
  });
}

export function placesIn(state: MeetingsState, room: string): Map<Student, SeatPlace> {
  return new Map((placesOf(state).byRoom.get(room) ?? []).map(({ student, place }) => [student, place]));
}

export function isOnlooker(place: SeatPlace | null): boolean {
  return place?.role === 'partner' || place?.role === 'watcher';
}

/** The seats that bots have. In a room sized to its group, onlookers add no seat until the next game. */
export function botSeatsIn(outline: Outline, state: MeetingsState, room: string): readonly Seat[] {
  const playing = (placesOf(state).byRoom.get(room) ?? []).filter(({ place }) => !isOnlooker(place));
  const seats = seatsIn(outline, state.settings.room, playing, room);
  return seats.filter((seat) => playing.every(({ place }) => place.seat !== seat));
}

/** The partners and watchers who have no seat only because none was free, with their rooms. */
export function leftOver({ students }: MeetingsState): readonly { readonly student: Student; readonly room: string }[] {
  return [...students].flatMap(([student, { place, byHand }]) =>
    place !== null && isOnlooker(place) && !byHand ? [{ student, room: place.room }] : [],
  );
}

export function waitingIn({ students }: MeetingsState): readonly Student[] {
  return [...students].filter(([, { place }]) => place === null).map(([student]) => student);
}
