/** Who plays where in a campaign among friends. The game grows with the number of players, seats rotate, and bots fill the rest. */
import { armyOf, isProposer, type Seat } from '../game/seats.ts';
import { campaignSettings, MIN_PLAYERS_FOR_RED, nightNumberOf, nightOf } from './campaign.ts';
import type { Member, RoomEvent } from './events.ts';
import { redCommanderIn } from './finished-nights.ts';
import { nextInRing, rotationRing } from './rotation.ts';
import { programSeats, seatOf, type SeatOrRed } from './parts/members.ts';
import type { RoomState } from './state.ts';
import type { Outline } from '../game/outline.ts';

const USUAL_ARMIES = 3;
export const MAX_CAMPAIGN_ARMIES = 5;

/** A free seat of the role that has fewer people. The first person is an officer, and later ties go to the generals. */
export function neededSeat(free: readonly Seat[], taken: readonly Seat[]): Seat | undefined {
  const officers = taken.filter(isProposer).length;
  const needsOfficer = officers === 0 || officers < taken.length - officers;
  return free.find((seat) => isProposer(seat) === needsOfficer) ?? free[0];
}

/** The fewest armies, from the usual number up, that have a seat for each of these people. */
function armiesSeating({ armies, seats }: Outline, people: number): number {
  let count = USUAL_ARMIES;
  while (count < armies.most && seats(count).length < people) count += 1;
  return count;
}

/** Adds an army for one more person. Null during a night, and if the game is as large as it gets. */
export function addArmy(outline: Outline, { chairs, phase }: RoomState, member: Member): readonly RoomEvent[] | null {
  const armies = armiesSeating(outline, chairs.size + 1);
  const added = outline.seats(armies).filter((seat) => !chairs.has(seat));
  const seat = neededSeat(added, [...chairs.keys()]);
  if (phase === 'playing' || armies > MAX_CAMPAIGN_ARMIES || seat === undefined) return null;
  return [
    { type: 'resized', armies },
    { type: 'sat', member, seat },
  ];
}

interface Lineup {
  readonly nightNumber: number;
  readonly armies: number;
  readonly places: ReadonlyMap<Member, SeatOrRed>;
}

/** The night that `start` would begin. After a night, everyone moves on by one seat, unless it is played again. */
export function nextLineup(outline: Outline, room: RoomState): Lineup {
  const { settings, chairs, red, intermission } = room;
  const movesOn = intermission && !room.again;
  const nightNumber = nightNumberOf(settings) + (movesOn ? 1 : 0);
  const seated = [...chairs].flatMap(([seat, { member }]) => (member === null ? [] : [[member, seat] as const]));
  const people = [...seated.map(([member]) => member), ...(red === null ? [] : [red])];
  const programs = programSeats(room);
  const keepsRed =
    !outline.noRedSeat &&
    red !== null &&
    (!movesOn || people.length === 1 || redCommanderIn(room.nights.at(-1)) !== red);
  const draftsRed =
    !outline.noRedSeat && !keepsRed && hasRedArmy(outline, room, nightNumber, people.length - programs.length);
  const blue = people.length - (keepsRed || draftsRed ? 1 : 0);
  // The first night keeps the size that the host has chosen, and a program keeps its seat.
  const least = Math.max(movesOn ? 0 : settings.armies, ...programs.map(armyOf));
  const armies = Math.max(least, armiesSeating(outline, blue));

  const ring = rotationRing(outline, armies, programs);
  const places = new Map<Member, SeatOrRed>();
  for (const [member, seat] of seated) {
    if (armyOf(seat) <= armies) places.set(member, movesOn ? nextInRing(seat, ring) : seat);
  }
  const commander = keepsRed ? red : draftsRed ? draft(room, places, ring) : null;
  if (commander !== null) places.set(commander, 'red');
  for (const member of people.filter((one) => !places.has(one))) {
    const taken = [...places.values()].filter((place) => place !== 'red');
    const seat = neededSeat(
      ring.filter((one) => !taken.includes(one)),
      taken,
    );
    if (seat !== undefined) places.set(member, seat);
  }
  return { nightNumber, armies, places };
}

/** Whether a person commands the red army in this night. A chosen commander stays, but a drafted one serves only one night. */
function hasRedArmy(outline: Outline, { red, nights }: RoomState, nightNumber: number, people: number): boolean {
  const isItsNight = (number: number): boolean => nightOf(outline, number).id === outline.redNight;
  const wasDrafted = isItsNight(nightNumber - 1) && redCommanderIn(nights.at(-2)) === null;
  return (red !== null && !wasDrafted) || (isItsNight(nightNumber) && people >= MIN_PLAYERS_FOR_RED);
}

/** Picks the red army's commander: an officer if possible, and among those whoever has commanded it least often. */
function draft({ nights }: RoomState, places: Lineup['places'], ring: readonly Seat[]): Member | null {
  const movable = [...places].filter(([, place]) => ring.some((seat) => seat === place));
  const officers = movable.filter(([, place]) => place !== 'red' && isProposer(place));
  const turns = (member: Member): number => nights.filter((night) => redCommanderIn(night) === member).length;
  const [first] = (officers.length > 0 ? officers : movable)
    .map(([member]) => member)
    .sort((a, b) => turns(a) - turns(b));
  return first ?? null;
}

export function seatForNight(outline: Outline, room: RoomState): readonly RoomEvent[] {
  const { nightNumber, armies, places } = nextLineup(outline, room);
  const moves = [...places].map(([member, seat]): RoomEvent => {
    if (seat === 'red') return { type: 'commanded', member };
    const isProgram = seatOf(room, member) === seat && room.chairs.get(seat)?.program === true;
    return { type: 'sat', member, seat, ...(isProgram && { program: true }) };
  });
  const bots = outline.seats(armies).filter((seat) => ![...places.values()].includes(seat));
  // Seat the players first, because a seat that a player leaves loses its bot.
  return [
    { type: 'settled', settings: campaignSettings(outline, armies, nightNumber, room.settings) },
    ...moves,
    ...bots.map((seat): RoomEvent => ({ type: 'manned', seat, bot: true })),
  ];
}
