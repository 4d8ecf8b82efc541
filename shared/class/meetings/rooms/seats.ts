/** Decides who sits where: arrivals, seating, moves and the rotation between rounds. */
import { hasSeats, type Outline } from '#shared/engine/game/outline.ts';
import { done, refuse, type ClassRefusal, type DecisionContext } from '../../base/decision.ts';
import type { MeetingsDecision, MeetingsState, MeetingsEvent } from '../types.ts';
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
import { isSameSeat, promoted } from '../../people/leaving.ts';

/** A bot's seat for a student who arrives during a game. Null if there is none, because only the instructor opens another room. */
export function botSeatFor(outline: Outline, state: MeetingsState, student: Student): SeatPlace | null {
  const boards = boardsOf(outline, state, false).filter(({ free }) => free.length > 0);
  return boards.length === 0
    ? null
    : (spreadOverRooms([student], boards, seatingRules(outline, state)).get(student) ?? null);
}

export function roomsToSeat(outline: Outline, state: MeetingsState, all: boolean): number {
  if (!hasSeats(outline) || returnsToBattles(state, all)) return 0;
  const waiting = toSeat(state, all).length;
  const boards = boardsOf(outline, state, all);
  if (!isSizedToGroup(outline, state.settings.room))
    return newRoomsNeeded(waiting, boards, seatingRules(outline, state));
  if (waiting < FEWEST_IN_NEW_ROOM && boards.length > 0) return 0;
  return Math.max(Math.floor(waiting / GROUP_SIZE.usual), Math.ceil(waiting / GROUP_SIZE.most));
}

/** Whether seating only readmits the students who were sent to wait. A step of battles then seats them by itself. */
function returnsToBattles(state: MeetingsState, all: boolean): boolean {
  return !all && gameKindIn(state.plan) === 'battles' && endWaiting(state).length > 0;
}

function seatingRules(outline: Outline, { settings: { room, leftovers } }: MeetingsState): SeatingRules {
  const { seats, armies } = outline;
  // In rooms sized to their group, a latecomer shares a seat that every size has, until the next game.
  return isSizedToGroup(outline, room)
    ? { seats: seats(armies.least), leftovers: 'pairs' }
    : { seats: seats(room.armies), leftovers };
}

const toSeat = (state: MeetingsState, all: boolean): readonly Student[] =>
  all ? [...state.students.keys()] : waitingIn(state);

/** The existing rooms with their free seats. Empty if all students are seated again. */
function boardsOf(outline: Outline, state: MeetingsState, all: boolean): readonly RoomVacancies[] {
  return all ? [] : state.rooms.map((room) => ({ room, free: botSeatsIn(outline, state, room) }));
}

export function seatStudents(
  outline: Outline,
  state: MeetingsState,
  all: boolean,
  { fresh, playing }: DecisionContext,
): MeetingsDecision {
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
    ...(all ? state.rooms.map((room): MeetingsEvent => ({ type: 'unroomed', room })) : []),
    ...fresh.map((room): MeetingsEvent => ({ type: 'roomed', room })),
    ...[...places].map(([student, place]): MeetingsEvent => ({ type: 'placed', student, place })),
  );
}

/** Between games, enlarges each room's game to give its onlookers seats. */
export function growRoomGames(outline: Outline, state: MeetingsState): readonly MeetingsEvent[] {
  if (!isSizedToGroup(outline, state.settings.room)) return [];
  return [...new Set(leftOver(state).map(({ room }) => room))]
    .flatMap((room) => [...seatGroup(outline, room, placesIn(state, room), false)])
    .map(([student, place]) => ({ type: 'placed', student, place }));
}

/** Between games, those who were left over get the bots' seats: in their own room if possible, and otherwise in another. */
export function replaceBots(outline: Outline, state: MeetingsState): readonly MeetingsEvent[] {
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
  { rooms, students, settings }: MeetingsState,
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
  students: MeetingsState['students'],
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

export function move(
  outline: Outline,
  state: MeetingsState,
  student: Student,
  place: SeatPlace | null,
): MeetingsDecision {
  if (!state.students.has(student)) return refuse('unknown-student');
  const reason = place === null ? null : against(outline, state, student, place);
  if (reason !== null) return refuse(reason);
  return done(...promoted(state, student, place), { type: 'placed', student, place });
}

/** A placement by the instructor. Automatic seating won't give the student a bot's seat or move them to another room. */
export function placedByHand(student: Student, place: SeatPlace | null): MeetingsEvent {
  return { type: 'placed', student, place, byHand: true };
}

/** Releases the students whom the instructor sent to the waiting room. They stay there only for the rest of the step. */
export function endWaiting({ students }: MeetingsState): readonly MeetingsEvent[] {
  return [...students].flatMap(([student, { place, byHand }]) =>
    place === null && byHand ? { type: 'placed', student, place } : [],
  );
}

export function moveByHand(
  outline: Outline,
  state: MeetingsState,
  student: Student,
  place: SeatPlace | null,
): MeetingsDecision {
  const decision = move(outline, state, student, place);
  return decision.ok ? done(...promoted(state, student, place), placedByHand(student, place)) : decision;
}

export function swapStudents({ students }: MeetingsState, [one, other]: readonly [Student, Student]): MeetingsDecision {
  const a = students.get(one);
  const b = students.get(other);
  if (!a || !b) return refuse('unknown-student');
  // Swapping two students who merely lack seats isn't `byHand`, which would keep them out of the game.
  const moved = (student: Student, from: EnrolledStudent, { place }: EnrolledStudent): MeetingsEvent =>
    from.byHand || [from.place, place].some((one) => one && !isOnlooker(one))
      ? placedByHand(student, place)
      : { type: 'placed', student, place };
  return done(moved(one, a, b), moved(other, b, a));
}

/**
 * A round is the log's name for the games of one step. This begins the next, if the current one has been played. Unless it
 * `rotates`, everybody keeps their seat.
 */
export function nextRoundIfPlayed(outline: Outline, state: MeetingsState, rotates = false): readonly MeetingsEvent[] {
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
    ...moves.map(([student, place]): MeetingsEvent => ({ type: 'placed', student, place })),
  ];
}
