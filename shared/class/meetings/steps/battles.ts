/** Battles: each room plays one after another at its own pace, as friends do, and its people swap roles in between. */
import * as v from 'valibot';
import type { Outline } from '#shared/engine/game/outline.ts';
import { armyOf, isProposer, type Seat } from '#shared/engine/game/seats.ts';
import { otherRole } from '#shared/engine/room/battle-seating.ts';
import { battleSettings, storySettings } from '#shared/engine/room/battle.ts';
import { scoreOf, sumOf, TRICKS } from '#shared/engine/room/battle-set.ts';
import { rotationRing } from '#shared/engine/room/rotation.ts';
import { defaultSettings, type RoomSettings } from '#shared/engine/room/settings.ts';
import type { SeatPlace, Student } from '../../base/people.ts';
import { areGamesPaused, agendaStepAt, stepId, isHeldBack, type BattlesStep } from '../agenda/agenda.ts';
import { studentsOnSeat, isOnlooker, placesIn, type RoomPlaces } from '../rooms/seating.ts';
import { playActivityRules } from './playing.ts';
import { stepSchema, type StepRules } from './step-rules.ts';
import { gameKindIn } from '../agenda/step-traits.ts';
import { memo, withEntry } from '../../base/collections.ts';
import type { MeetingsPart, MeetingsState, MeetingsEvent } from '../types.ts';
import type { BattlesDeclaration, NextBattleEvent } from './types.ts';

export const battlesPart: MeetingsPart<BattlesDeclaration> = {
  state: {},
  events: {
    'battle-set': ({ battles }, event) => ({ battles: withEntry(battles, event.room, event) }),
    'battle-scored': ({ scores }, { activity, winner }) => ({
      scores: withEntry(scores, activity, sumOf([scores?.get(activity) ?? scoreOf([]), scoreOf([{ winner }])])),
    }),
  },
  follows: {
    stepped: (_, { tracksRules }) => (tracksRules ? { tracksRules } : {}),
    'meeting-ended': () => ({ battles: undefined, scores: undefined, tracksRules: undefined }),
  },
};

const flag = v.exactOptional(v.literal(true));

export const battlesStepRules: StepRules<BattlesStep> = {
  schema: () => stepSchema('battles', { story: flag, optional: flag, sets: flag }),
  activity: playActivityRules,
  games: {
    // The story and the red army are written for the usual armies, and an earlier step may have had others.
    prepare: ({ settings, students }, _step, { protocol: { outline } }) => [
      { type: 'settled', settings: { ...settings, room: defaultSettings(outline) } },
      ...[...students].flatMap(([student, { place }]) => (place?.role === 'red' ? placed(student, null) : [])),
    ],
    // Who is connected matters, so the host seats everybody afterwards, as it does latecomers: see `seatWaiting`.
    seats: () => false,
    latecomer: () => null,
    label({ battles }, room) {
      const set = battles?.get(room);
      return set && { battle: set.number };
    },
  },
  // In the next meeting, an unedited step of battles from a prepared agenda becomes the campaign.
  repeat: ({ sets, ...step }) =>
    step.minutes === null || (step.title ?? step.notes ?? step.story ?? step.optional) !== undefined
      ? { ...step, ...(sets && { sets }) }
      : { ...step, kind: 'missions' },
};

/** Whether the class is at a step of battles, and this room may start its next one. */
export function startsBattles({ plan }: MeetingsState, room: string): boolean {
  return gameKindIn(plan) === 'battles' && !areGamesPaused(plan) && !isHeldBack(plan, room);
}

export const playsSets = ({ plan }: MeetingsState): boolean => 'sets' in (agendaStepAt(plan) ?? {});

/** The story's scenes come first, if the step has them. */
export function settingsOfBattle(outline: Outline, { plan }: MeetingsState, earlier: number): RoomSettings {
  const step = agendaStepAt(plan) ?? {};
  const scene = 'story' in step ? outline.story?.scenes[earlier] : undefined;
  return scene === undefined ? battleSettings(outline, 'sets' in step) : storySettings(outline, scene);
}

/** Whether the next battle begins a later set. Players then keep their roles, and so meet each trick from the other side. */
function followsSet({ story }: Outline, { plan }: MeetingsState, earlier: number): boolean {
  const step = agendaStepAt(plan) ?? {};
  const fought = earlier - ('story' in step ? (story?.scenes.length ?? 0) : 0);
  return 'sets' in step && fought > 0 && fought % TRICKS.length === 0;
}

const PARTS = memo<readonly Seat[]>();

/** The seats in play in a room's battle, after `earlier` battles in this step. A story omits some. */
function partsOf(outline: Outline, state: MeetingsState, earlier: number): readonly Seat[] {
  return PARTS([state.plan, outline, earlier], () => {
    const { story, armies } = settingsOfBattle(outline, state, earlier);
    return rotationRing(outline, armies).filter((seat) => story === undefined || outline.story?.seats.includes(seat));
  });
}

/** The room's latest battle, unless it belongs to an earlier step. */
export function currentBattle(state: MeetingsState, room: string): NextBattleEvent | undefined {
  const last = state.battles?.get(room);
  return last?.step === stepId(state.plan) ? last : undefined;
}

const placed = (student: Student, place: SeatPlace | null): MeetingsEvent => ({ type: 'placed', student, place });

/** The best free seat for a newcomer. It first balances people between the two roles, and then spreads them over the armies. */
function bestSeat(free: readonly Seat[], taken: readonly Seat[]): Seat | undefined {
  const needsOfficer = 2 * taken.filter(isProposer).length <= taken.length;
  const cost = (seat: Seat): number =>
    2 * Number(isProposer(seat) !== needsOfficer) + Number(taken.some((other) => armyOf(other) === armyOf(seat)));
  return free.toSorted((a, b) => cost(a) - cost(b))[0];
}

const seatsTaken = (places: RoomPlaces): Seat[] =>
  [...places.values()].flatMap(({ role, seat }) => (role === 'player' && seat !== null ? seat : []));

/** What the host knows about the students, and the class's log doesn't. */
export interface LiveAttendance {
  readonly whereabouts: (student: Student) => 'here' | 'away' | 'gone';
  /** The student is connected, or was seen to leave a moment ago. */
  readonly isAround: (student: Student) => boolean;
  /** No bot covers for the student in this room, and they haven't been away for long enough to need one. */
  readonly isPlaying: (student: Student, room: string) => boolean;
  /** Nobody may see two seats of one game. */
  readonly mayTake: (student: Student, place: SeatPlace) => boolean;
}

interface RoomSeats {
  readonly room: string;
  readonly parts: readonly Seat[];
  readonly taken: Seat[];
}

const seatsOf = (outline: Outline, state: MeetingsState, room: string): RoomSeats => ({
  room,
  parts: partsOf(outline, state, currentBattle(state, room)?.earlier ?? 0),
  taken: seatsTaken(placesIn(state, room)),
});

const byFewest = (a: RoomSeats, b: RoomSeats): number => a.taken.length - b.taken.length;

/** Gives each student a bot's seat in the first room that has one for them, and adds it to that room's `taken`. */
function seatAmong(
  students: readonly Student[],
  rooms: readonly RoomSeats[],
  mayTake: LiveAttendance['mayTake'],
  order = byFewest,
): ReadonlyMap<Student, SeatPlace> {
  const places = new Map<Student, SeatPlace>();
  for (const student of students) {
    for (const { room, parts, taken } of rooms.toSorted(order)) {
      const free = parts.filter((seat) => !taken.includes(seat) && mayTake(student, { room, seat, role: 'player' }));
      const seat = bestSeat(free, taken);
      if (seat === undefined) continue;
      taken.push(seat);
      places.set(student, { room, seat, role: 'player' });
      break;
    }
  }
  return places;
}

/**
 * Gives a seat to everybody who is around and has none, in place of a bot, unless the instructor has taken it from them. They
 * join the room that has the fewest people, and `fresh` rooms are added first. `lacking` is the number of further rooms that it
 * takes to seat them all.
 */
export function seatWaiting(
  outline: Outline,
  state: MeetingsState,
  { isAround, mayTake }: LiveAttendance,
  fresh: readonly string[],
): { readonly events: readonly MeetingsEvent[]; readonly lacking: number } {
  if (gameKindIn(state.plan) !== 'battles' || areGamesPaused(state.plan)) return { events: [], lacking: 0 };
  const waiting = [...state.students].flatMap(([student, { place, byHand }]) =>
    (place === null || isOnlooker(place)) && !byHand && isAround(student) ? [student] : [],
  );
  if (waiting.length + fresh.length === 0) return { events: [], lacking: 0 };
  const rooms = [...state.rooms, ...fresh].map((room) => seatsOf(outline, state, room));
  // Use an abandoned room only if the others are full, so that people play with each other rather than with bots.
  const isSpare = ({ room, taken }: RoomSeats): number => Number(taken.length === 0 && !fresh.includes(room));
  const seated = seatAmong(waiting, rooms, mayTake, (a, b) => isSpare(a) - isSpare(b) || byFewest(a, b));
  return {
    events: [
      ...fresh.map((room): MeetingsEvent => ({ type: 'roomed', room })),
      ...[...seated].map((one) => placed(...one)),
    ],
    lacking: Math.ceil((waiting.length - seated.size) / partsOf(outline, state, 0).length),
  };
}

/**
 * The students who leave a room between two battles, so that people play with each other rather than with bots. If they
 * fill fewer than half of its seats, they all join other rooms. If a small room can't, a fuller one sends it some
 * players. They take bots' seats as latecomers do, so no room waits for another.
 */
function regroup(
  outline: Outline,
  state: MeetingsState,
  room: string,
  { isPlaying, mayTake }: LiveAttendance,
): ReadonlyMap<Student, SeatPlace> {
  const companies = state.rooms.flatMap((code) => {
    const places = placesIn(state, code);
    const people = [...places].filter(([student, { role }]) => role === 'player' && isPlaying(student, code));
    const movable = people.flatMap(([student, { seat }]) =>
      state.students.get(student)?.byHand || studentsOnSeat(places, seat, 'partner').length > 0 ? [] : student,
    );
    return people.length === 0 ? [] : { ...seatsOf(outline, state, code), size: people.length, movable };
  });
  type Company = (typeof companies)[number];
  const own = companies.find((one) => one.room === room);
  if (own === undefined) return new Map();
  const others = companies.filter((one) => one !== own);
  const freeIn = ({ parts, taken }: Company): number => parts.filter((seat) => !taken.includes(seat)).length;
  const free = companies.reduce((sum, one) => sum + freeIn(one), 0);
  const isSmall = ({ size, parts }: Company): boolean => 2 * size < parts.length;
  const canJoin = (one: Company): boolean => one.movable.length === one.size && one.size <= free - freeIn(one);
  if (isSmall(own) && canJoin(own)) return seatAmong(own.movable, others, mayTake);
  const [smallest] = others
    .filter((one) => isSmall(one) && !canJoin(one) && freeIn(one) > 0)
    .toSorted((a, b) => a.size - b.size);
  const spare = smallest ? Math.floor((own.size - smallest.size) / 2) : 0;
  return smallest && spare > 0 ? seatAmong(own.movable.slice(-spare), [smallest], mayTake) : new Map();
}

/**
 * Seats a room for the battle that follows its game `after`. Those who have gone give their seats up, a step with sets
 * regroups, and the others swap roles. A room in which nobody is connected waits, because its network may be down.
 */
export function decideNextBattle(
  outline: Outline,
  state: MeetingsState,
  { room, after }: Pick<NextBattleEvent, 'room' | 'after'>,
  attendance: LiveAttendance,
): readonly MeetingsEvent[] {
  const last = currentBattle(state, room);
  const before = placesIn(state, room);
  if (!startsBattles(state, room) || last?.after === after) return [];
  const { whereabouts } = attendance;
  const leavers = playsSets(state) ? regroup(outline, state, room, attendance) : new Map<Student, SeatPlace>();
  const players = [...before].filter(
    ([student, { role }]) => role === 'player' && whereabouts(student) !== 'gone' && !leavers.has(student),
  );
  if (!players.some(([student]) => whereabouts(student) === 'here')) return [...leavers].map((one) => placed(...one));
  const earlier = last === undefined ? 0 : last.earlier + 1;
  const number = (state.battles?.get(room)?.number ?? 0) + 1;
  const ring = rotationRing(outline, state.settings.room.armies);
  const parts = partsOf(outline, state, earlier);
  const swaps = number > 1 && !followsSet(outline, state, earlier);
  const wanted = players.map(
    ([student, { seat }]) => [student, seat && swaps ? otherRole(outline, seat, ring) : seat] as const,
  );
  const seats = new Map(wanted.flatMap(([student, seat]) => (seat && parts.includes(seat) ? [[student, seat]] : [])));
  // Reseat the students whose seat has no part in this battle, as happens in the story.
  for (const [student] of wanted.filter(([one]) => !seats.has(one))) {
    const taken = [...seats.values()];
    const seat = bestSeat(
      parts.filter((one) => !taken.includes(one)),
      taken,
    );
    if (seat !== undefined) seats.set(student, seat);
  }
  const moves = [...before].flatMap(([student, place]): MeetingsEvent[] => {
    // A partner whom the instructor has placed follows their player.
    const [player] = place.role === 'partner' ? studentsOnSeat(before, place.seat, 'player') : [student];
    const seat = seats.get(player ?? '');
    if (place.seat === null || seat === place.seat) return [];
    if (seat === undefined) return [placed(student, leavers.get(student) ?? null)];
    return [
      {
        type: 'placed',
        student,
        place: { ...place, seat },
        ...(state.students.get(student)?.byHand && { byHand: true }),
      },
    ];
  });
  return [...moves, { type: 'battle-set', room, number, after, step: stepId(state.plan), earlier }];
}
