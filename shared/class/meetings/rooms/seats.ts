/** Decides who sits where: arrivals, seating, moves and the rotation between rounds. */
import { hasSeats, type Outline } from '#shared/engine/game/outline.ts';
import { done, refuse, type ClassDecision, type ClassRefusal, type DecisionContext } from '../../base/decision.ts';
import type { ClassEvent, ClassState } from '../../base/class.ts';
import type { EnrolledStudent, SeatPlace, Student } from '../../base/people.ts';
import {
  botSeatsIn,
  GROUP_SIZE,
  isOnlooker,
  isSizedToGroup,
  leftOver,
  newRoomsNeeded,
  placesIn,
  rotatePlaces,
  seatGroup,
  seatsIn,
  spreadOverRooms,
  FEWEST_IN_NEW_ROOM,
  waitingIn,
  type RoomVacancies,
  type SeatingRules,
} from './seating.ts';
import { gameKindIn } from '../agenda/step-traits.ts';

/** A bot's seat for a student who arrives during a game. Null if there is none, because only the instructor opens another room. */
export function botSeatFor(outline: Outline, state: ClassState, student: Student): SeatPlace | null {
  const boards = boardsOf(outline, state, false).filter(({ free }) => free.length > 0);
  return boards.length === 0
    ? null
    : (spreadOverRooms([student], boards, seatingRules(outline, state)).get(student) ?? null);
}

export function roomsToSeat(outline: Outline, state: ClassState, all: boolean): number {
  if (!hasSeats(outline) || returnsToBattles(state, all)) return 0;
  const waiting = toSeat(state, all).length;
  const boards = boardsOf(outline, state, all);
  if (!isSizedToGroup(outline, state.settings.room))
    return newRoomsNeeded(waiting, boards, seatingRules(outline, state));
  if (waiting < FEWEST_IN_NEW_ROOM && boards.length > 0) return 0;
  return Math.max(Math.floor(waiting / GROUP_SIZE.usual), Math.ceil(waiting / GROUP_SIZE.most));
}

/** Whether seating only readmits the students who were sent to wait. A step of battles then seats them by itself. */
function returnsToBattles(state: ClassState, all: boolean): boolean {
  return !all && gameKindIn(state.plan) === 'battles' && endWaiting(state).length > 0;
}

function seatingRules(outline: Outline, { settings: { room, leftovers } }: ClassState): SeatingRules {
  const { seats, armies } = outline;
  // In rooms sized to their group, a latecomer shares a seat that every size has, until the next game.
  return isSizedToGroup(outline, room)
    ? { seats: seats(armies.least), leftovers: 'pairs' }
    : { seats: seats(room.armies), leftovers };
}

const toSeat = (state: ClassState, all: boolean): readonly Student[] =>
  all ? [...state.students.keys()] : waitingIn(state);

/** The existing rooms with their free seats. Empty if all students are seated again. */
function boardsOf(outline: Outline, state: ClassState, all: boolean): readonly RoomVacancies[] {
  return all ? [] : state.rooms.map((room) => ({ room, free: botSeatsIn(outline, state, room) }));
}

export function seatStudents(
  outline: Outline,
  state: ClassState,
  all: boolean,
  { fresh, playing }: DecisionContext,
): ClassDecision {
  if (!hasSeats(outline)) return refuse('no-rooms');
  if (all && playing.size > 0) return refuse('game-on');
  if (returnsToBattles(state, all)) return done(...endWaiting(state));
  const students = toSeat(state, all);
  if (students.length === 0) return refuse('nobody-waits');
  const { seats } = seatingRules(outline, state);
  const boards = [...boardsOf(outline, state, all), ...fresh.map((room): RoomVacancies => ({ room, free: seats }))];
  if (boards.length === 0) return done();
  const isByCompany = isSizedToGroup(outline, state.settings.room) && fresh.length > 0;
  const places = isByCompany
    ? companies(outline, students, fresh)
    : spreadOverRooms(students, boards, seatingRules(outline, state));
  return done(
    ...(all ? state.rooms.map((room): ClassEvent => ({ type: 'unroomed', room })) : []),
    ...fresh.map((room): ClassEvent => ({ type: 'roomed', room })),
    ...[...places].map(([student, place]): ClassEvent => ({ type: 'placed', student, place })),
  );
}

/** Between games, enlarges each room's game to give its onlookers seats. */
export function growRoomGames(outline: Outline, state: ClassState): readonly ClassEvent[] {
  if (!isSizedToGroup(outline, state.settings.room)) return [];
  return [...new Set(leftOver(state).map(({ room }) => room))]
    .flatMap((room) => [...seatGroup(outline, room, placesIn(state, room), false)])
    .map(([student, place]) => ({ type: 'placed', student, place }));
}

/** Between games, those who were left over get the bots' seats: in their own room if possible, and otherwise in another. */
export function replaceBots(outline: Outline, state: ClassState): readonly ClassEvent[] {
  const free = state.rooms.flatMap((room) =>
    botSeatsIn(outline, state, room).map((own): SeatPlace => ({ room, seat: own, role: 'player' })),
  );
  const places = new Map<Student, SeatPlace>();
  for (const mayMove of [false, true]) {
    for (const { student, room } of leftOver(state).filter((one) => !places.has(one.student))) {
      const index = free.findIndex((one) => mayMove || one.room === room);
      const [place] = index === -1 ? [] : free.splice(index, 1);
      if (place !== undefined) places.set(student, place);
    }
  }
  return [...places].map(([student, place]) => ({ type: 'placed', student, place }));
}

function companies(
  outline: Outline,
  students: readonly Student[],
  rooms: readonly string[],
): ReadonlyMap<Student, SeatPlace> {
  return new Map(
    rooms.flatMap((room, i) => {
      const company = students.filter((_, k) => k % rooms.length === i).map((student) => [student, null] as const);
      return [...seatGroup(outline, room, new Map(company), false)];
    }),
  );
}

function against(
  outline: Outline,
  { rooms, students, settings }: ClassState,
  student: Student,
  place: SeatPlace,
): ClassRefusal | null {
  if (!rooms.includes(place.room)) return 'not-in-class';
  if (place.role === 'red' && outline.noRedSeat) return 'no-such-seat';
  if (place.seat === null) return againstSeatless(students, student, place);
  const seats = seatsIn(outline, settings.room, students.values(), place.room);
  if (place.role === 'watcher' || place.role === 'red' || !seats.includes(place.seat)) return 'no-such-seat';
  const others = [...students].filter(([other, { place: theirs }]) => other !== student && isSameSeat(theirs, place));
  const first = others.some(([, { place: theirs }]) => theirs?.role === 'player');
  if (place.role === 'player') return first ? 'place-taken' : null;
  return first ? null : 'nobody-to-pair';
}

function againstSeatless(
  students: ClassState['students'],
  student: Student,
  { role, room }: SeatPlace,
): ClassRefusal | null {
  if (role === 'watcher') return null;
  if (role !== 'red') return 'no-such-seat';
  const taken = [...students].some(
    ([other, { place }]) => other !== student && place?.role === 'red' && place.room === room,
  );
  return taken ? 'place-taken' : null;
}

function isSameSeat(a: SeatPlace | null, b: SeatPlace | null): boolean {
  return a !== null && b !== null && a.room === b.room && a.seat === b.seat && a.seat !== null;
}

export function move(outline: Outline, state: ClassState, student: Student, place: SeatPlace | null): ClassDecision {
  if (!state.students.has(student)) return refuse('unknown-student');
  const reason = place === null ? null : against(outline, state, student, place);
  if (reason !== null) return refuse(reason);
  return done(...promoted(state, student, place), { type: 'placed', student, place });
}

/** A placement by the instructor. Automatic seating won't give the student a bot's seat or move them to another room. */
export function placedByHand(student: Student, place: SeatPlace | null): ClassEvent {
  return { type: 'placed', student, place, byHand: true };
}

/** Releases the students whom the instructor sent to the waiting room. They stay there only for the rest of the step. */
export function endWaiting({ students }: ClassState): readonly ClassEvent[] {
  return [...students].flatMap(([student, { place, byHand }]) =>
    place === null && byHand ? { type: 'placed', student, place } : [],
  );
}

export function moveByHand(
  outline: Outline,
  state: ClassState,
  student: Student,
  place: SeatPlace | null,
): ClassDecision {
  const decision = move(outline, state, student, place);
  return decision.ok ? done(...promoted(state, student, place), placedByHand(student, place)) : decision;
}

export function swapStudents({ students }: ClassState, [one, other]: readonly [Student, Student]): ClassDecision {
  const a = students.get(one);
  const b = students.get(other);
  if (!a || !b) return refuse('unknown-student');
  // Swapping two students who merely lack seats isn't `byHand`, which would keep them out of the game.
  const moved = (student: Student, from: EnrolledStudent, { place }: EnrolledStudent): ClassEvent =>
    from.byHand || [from.place, place].some((one) => one && !isOnlooker(one))
      ? placedByHand(student, place)
      : { type: 'placed', student, place };
  return done(moved(one, a, b), moved(other, b, a));
}

export function withdrawStudent(state: ClassState, student: Student, asks: boolean): readonly ClassEvent[] {
  return [...promoted(state, student, null), { type: 'withdrew', student, asks }];
}

export function deletePeople(state: ClassState, who: readonly string[]): readonly ClassEvent[] {
  return [...who.flatMap((one) => promoted(state, one, null)), { type: 'deleted', who }];
}

/** When the player of a pair leaves the seat, the partner becomes the player. */
function promoted({ students }: ClassState, student: Student, to: SeatPlace | null): readonly ClassEvent[] {
  const from = students.get(student)?.place ?? null;
  if (from?.role !== 'player' || isSameSeat(from, to)) return [];
  const second = [...students].find(
    ([other, { place }]) => other !== student && place?.role === 'partner' && isSameSeat(place, from),
  );
  return second ? [{ type: 'placed', student: second[0], place: from }] : [];
}

/**
 * A round is the log's name for the games of one step. This begins the next, if the current one has been played. Unless it
 * `rotates`, everybody keeps their seat.
 */
export function nextRoundIfPlayed(outline: Outline, state: ClassState, rotates = false): readonly ClassEvent[] {
  const isPlayed = state.played.some(({ round, assignment }) => round === state.round && assignment === undefined);
  if (!isPlayed) return [];
  const { room: settings } = state.settings;
  const moves = state.rooms.flatMap((room) => {
    const places = placesIn(state, room);
    if (isSizedToGroup(outline, settings)) return [...seatGroup(outline, room, places, rotates)];
    if (!rotates) return [];
    return [...rotatePlaces(outline, settings.armies, places)].filter(([, place]) => place.seat !== null);
  });
  return [
    { type: 'round', round: state.round + 1 },
    ...moves.map(([student, place]): ClassEvent => ({ type: 'placed', student, place })),
  ];
}
