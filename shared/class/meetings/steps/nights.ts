/** The `missions` step: each room plays a campaign at its own pace. This decides which night a room is seated for, and how seats change. */
import * as v from 'valibot';
import { campaignOutline, type Outlined, type Outline } from '#shared/engine/game/outline.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { CAMPAIGN_PACES, newSeed } from '#shared/engine/room/campaign.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import type { SeatPlace, Student } from '../../base/people.ts';
import { areGamesPaused, stepId, isHeldBack, type MissionsStep } from '../agenda/agenda.ts';
import {
  botSeatsIn,
  GROUP_SIZE,
  studentsOnSeat,
  isOnlooker,
  isSizedToGroup,
  leftOver,
  placesIn,
  rotatePlaces,
  seatGroup,
  FEWEST_IN_NEW_ROOM,
  waitingIn,
  type RoomPlaces,
} from '../rooms/seating.ts';
import { outlineInPlay } from '../rooms/games.ts';
import { stepSchema, type StepRules } from './step-rules.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { gameKindIn } from '../agenda/step-traits.ts';
import { playActivityRules } from './playing.ts';
import { withEntry } from '../../base/collections.ts';
import { nextRoundIfPlayed } from '../rooms/seats.ts';
import type { OfType } from '../../base/part.ts';
import type { MeetingsContext, MeetingsPart, MeetingsState, MeetingsEvent, MeetingsInternalCommand } from '../types.ts';
import { done } from '../../base/decision.ts';
import type { NightsDeclaration } from './types.ts';

export const missionsPart: MeetingsPart<NightsDeclaration> = {
  state: { missions: new Map() },
  internalCommands: {
    'next-mission': (state, command, { protocols }) => done(...decideNextNight(protocols, state, command)),
  },
  events: { 'mission-set': ({ missions }, event) => ({ missions: withEntry(missions, event.room, event) }) },
  trim: ({ missions, rooms }) => ({ missions: new Map([...missions].filter(([room]) => rooms.includes(room))) }),
};

export const missionsStepRules: StepRules<MissionsStep> = {
  schema: (protocols) => {
    const most = Math.max(...protocols.map(({ outline }) => outline.nights?.length ?? 1));
    return stepSchema('missions', {
      optional: v.exactOptional(v.literal(true)),
      clock: v.exactOptional(v.picklist(CAMPAIGN_PACES)),
      firstNight: v.exactOptional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(most))),
    });
  },
  // Each room rotates its own seats, and takes in latecomers, as its next night starts.
  games: { prepare, seats: needsRooms, latecomer: latecomerPlace, label },
  // Unless the step is optional, each night is an activity of its own.
  activity: playActivityRules,
};

function prepare(state: MeetingsState, _step: unknown, context: MeetingsContext): readonly MeetingsEvent[] {
  const { protocols, protocol, inTurn } = context;
  return inTurn(
    state,
    (now) => withoutLesson(protocol.outline, now),
    (now) => nextRoundIfPlayed(protocol.outline, now),
    (now) => fitArmies(protocol.outline, protocols, now),
  );
}

/** Sets the meeting's protocol up for the nearest number of armies that its campaign allows. */
function fitArmies(outline: Outline, protocols: Outlined, { settings }: MeetingsState): readonly MeetingsEvent[] {
  const { least, most } = campaignOutline(protocols, outline).armies;
  const armies = Math.min(most, Math.max(least, settings.room.armies));
  return armies === settings.room.armies
    ? []
    : [{ type: 'settled', settings: { ...settings, room: { ...defaultSettings(outline), armies } } }];
}

/** Resets the settings if they name a lesson, because an earlier step's lesson may have had another number of armies. */
function withoutLesson(outline: Outline, { settings }: MeetingsState): readonly MeetingsEvent[] {
  if (settings.room.lesson === undefined) return [];
  return [{ type: 'settled', settings: { ...settings, room: defaultSettings(outline) } }];
}

function label({ missions }: MeetingsState, room: string): { night: number } | undefined {
  const set = missions.get(room);
  return set && { night: set.number };
}

/** Once every room has this many more students than seats, latecomers wait for a new room. */
const MAX_EXTRA = 2;

export function isOnCampaign({ plan }: MeetingsState): boolean {
  return gameKindIn(plan) === 'nights';
}

export function startsNights(state: MeetingsState, room: string): boolean {
  return isOnCampaign(state) && !areGamesPaused(state.plan) && !isHeldBack(state.plan, room);
}

/** Whether the students who wait for a seat at the start of a campaign get rooms of their own. */
function needsRooms(outline: Outline, state: MeetingsState): boolean {
  return state.rooms.length === 0 || waitingIn(state).length - freeSeatCount(outline, state) >= FEWEST_IN_NEW_ROOM;
}

/** A latecomer takes a bot's seat in the smallest room that has people, or else partners a player until the next night. */
export function latecomerPlace(outline: Outline, state: MeetingsState): SeatPlace | null {
  const rooms = state.rooms
    .map((room) => ({ room, places: placesIn(state, room) }))
    .sort((a, b) => Number(a.places.size === 0) - Number(b.places.size === 0) || a.places.size - b.places.size);
  const [own] = rooms.flatMap(({ room }) =>
    botSeatsIn(outline, state, room).map((seat): SeatPlace => ({ room, seat, role: 'player' })),
  );
  const [shared] = rooms
    .filter(({ places }) => places.size < usualSize(outline, state) + MAX_EXTRA)
    .flatMap(({ places }) => leastShared(places) ?? []);
  return own ?? shared ?? null;
}

export function decideNextNight(
  protocols: Outlined,
  state: MeetingsState,
  { room, after, present }: OfType<MeetingsInternalCommand, 'next-mission'>,
): readonly MeetingsEvent[] {
  const last = state.missions.get(room);
  if (!startsNights(state, room) || !state.rooms.includes(room) || last?.after === after) return [];
  const outline = outlineInPlay(protocols, state);
  const { roads, steps, at } = state.plan;
  const { clock, firstNight } = steps[at] as MissionsStep;
  const first = outline.campaignOf === undefined ? undefined : firstNight;
  const opening = first === undefined ? undefined : `${stepId(state.plan)} ${first}`;
  // A room whose stored nights were of another kind, such as nights without a road, starts from the first.
  const goesOn = last?.campaign === true && (last.road === undefined) === (roads === undefined);
  const following = goesOn ? last.number + 1 : 1;
  const number = last?.opening === opening ? following : (first ?? following);
  const next = nextPlaces(outline, state, room, present, after !== null);
  if (next.size === 0) return [];
  return [
    ...[...next]
      .filter(([student, place]) => place !== state.students.get(student)?.place)
      .map(([student, place]): MeetingsEvent => ({ type: 'placed', student, place })),
    {
      type: 'mission-set',
      room,
      number,
      after,
      campaign: true,
      // Each night has its own seed, because dawn reveals it. With a shared seed, the first night would give the others away.
      ...(roads !== undefined && { road: newSeed(new Dice(`${roads}${opening ?? ''} ${number}`)) }),
      ...(clock !== undefined && { clock }),
      ...(opening !== undefined && { opening }),
    },
  ];
}

/** The room's drafted commander, with the place to which they return: a free seat, or else beside a player. */
export function commanderToReseat(
  outline: Outline,
  state: MeetingsState,
  room: string,
): { student: Student; place: SeatPlace } | null {
  const places = placesIn(state, room);
  const student = state.missions.get(room)?.drafted;
  if (student === undefined || places.get(student)?.role !== 'red') return null;
  const [seat] = freeSeats(outline, state, places);
  const place = seat === undefined ? leastShared(places) : ({ room, seat, role: 'player' } as const);
  return place && { student, place };
}

function nextPlaces(
  outline: Outline,
  state: MeetingsState,
  room: string,
  present: readonly Student[],
  rotate: boolean,
): RoomPlaces {
  const { room: settings } = state.settings;
  if (!isSizedToGroup(outline, settings)) {
    const places = withLatecomers(outline, state, room, present);
    return rotate ? rotatePlaces(outline, settings.armies, places) : places;
  }
  const company = new Map<Student, SeatPlace | null>(placesIn(state, room));
  for (const student of waitingIn(state)) {
    if (company.size < GROUP_SIZE.most && present.includes(student)) company.set(student, null);
  }
  for (const student of leftOverElsewhere(state, room, present)) {
    if (company.size < outline.seats(outline.armies.least).length) company.set(student, null);
  }
  return seatGroup(outline, room, company, rotate);
}

/** The onlookers in other rooms who could play here. */
function leftOverElsewhere(state: MeetingsState, room: string, present: readonly Student[]): readonly Student[] {
  return leftOver(state)
    .filter((one) => one.room !== room && present.includes(one.student))
    .map(({ student }) => student);
}

/** Gives the free seats to those in the room who have none, then to waiting students, and then to other rooms' onlookers. */
function withLatecomers(outline: Outline, state: MeetingsState, room: string, present: readonly Student[]): RoomPlaces {
  const places = placesIn(state, room);
  const back = commanderToReseat(outline, state, room);
  if (back !== null) places.set(back.student, back.place);
  for (const student of outline.noRedSeat ? studentsOnSeat(places, null, 'red') : []) {
    places.set(student, leastShared(places) ?? { room, seat: null, role: 'watcher' });
  }
  const free = freeSeats(outline, state, places);
  const seatless = [...places].filter(([, place]) => isOnlooker(place));
  const waiting = waitingIn(state).filter((student) => present.includes(student));
  // A waiting student for whom no room has a seat shares one, at most one in each room.
  const isCrowded = waiting.length > freeSeatCount(outline, state);
  for (const student of [...seatless.map(([one]) => one), ...waiting]) {
    const seat = free.shift();
    if (seat !== undefined) places.set(student, { room, seat, role: 'player' });
    else if (!places.has(student)) {
      const shared = isCrowded ? leastShared(places) : null;
      if (shared !== null) places.set(student, shared);
      break;
    }
  }
  for (const student of leftOverElsewhere(state, room, present)) {
    const seat = free.shift();
    if (seat !== undefined) places.set(student, { room, seat, role: 'player' });
  }
  return places;
}

function freeSeats(outline: Outline, { settings: { room } }: MeetingsState, places: RoomPlaces): Seat[] {
  return outline.seats(room.armies).filter((seat) => studentsOnSeat(places, seat, 'player').length === 0);
}

function leastShared(places: RoomPlaces): SeatPlace | null {
  const partners = ({ seat }: SeatPlace): number => studentsOnSeat(places, seat, 'partner').length;
  const [place] = [...places.values()]
    .filter(({ role }) => role === 'player')
    .sort((a, b) => partners(a) - partners(b));
  return place === undefined ? null : { ...place, role: 'partner' };
}

function freeSeatCount(outline: Outline, state: MeetingsState): number {
  const seats = usualSize(outline, state);
  return state.rooms.reduce((sum, room) => sum + Math.max(0, seats - placesIn(state, room).size), 0);
}

function usualSize(outline: Outline, { settings: { room } }: MeetingsState): number {
  return isSizedToGroup(outline, room) ? GROUP_SIZE.usual : outline.seats(room.armies).length;
}
