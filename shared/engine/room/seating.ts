/** Seating for free play when a protocol's outline has a `seating`: the game grows with the number of people, and seats rotate. */
import type { Member, RoomEvent } from './events.ts';
import { nextInRing, rotationRing } from './rotation.ts';
import { seenSeatOrRed, programSeats, type SeatOrRed } from './parts/members.ts';
import type { RoomState } from './state.ts';
import type { Outline } from '../game/outline.ts';
import { followsScript } from '../game/mode.ts';

export interface Seating {
  readonly armies: number;
  /** In order of rotation. Bots take the seats that are left over, and people who are left over watch. */
  readonly places: readonly SeatOrRed[];
}

/** Null if the protocol's seats don't depend on the number of people. */
export function seatingFor(outline: Outline, people: number): Seating | null {
  if (outline.seating === undefined) return null;
  const { armies, red } = outline.seating(people);
  const ring = rotationRing(outline, armies);
  return { armies, places: red ? [...ring, 'red'] : ring };
}

/** Null during a game, in a class, which seats its own rooms, and in a lesson, which has fixed seats. */
function seatingIn(outline: Outline, room: RoomState, people: number): Seating | null {
  const isFree = room.class === null && !followsScript(room.settings);
  return isFree && room.phase !== 'playing' ? seatingFor(outline, people) : null;
}

/** Each place with its player. Null for a bot, or for nobody. */
function playersIn({ chairs, red }: RoomState): ReadonlyMap<SeatOrRed, Member | null> {
  const players = new Map<SeatOrRed, Member | null>([...chairs].map(([seat, { member }]) => [seat, member]));
  return red === null ? players : players.set('red', red);
}

function placed(member: Member | null, place: SeatOrRed, program?: true): readonly RoomEvent[] {
  if (place === 'red') return member === null ? [] : [{ type: 'commanded', member }];
  if (member === null) return [{ type: 'manned', seat: place, bot: true }];
  return [{ type: 'sat', member, seat: place, ...(program && { program }) }];
}

/** Makes a place for one more person when every seat has a player. Null if the game can't grow. */
export function grow(outline: Outline, room: RoomState, member: Member): readonly RoomEvent[] | null {
  const players = playersIn(room);
  if (room.red === member) return seatingIn(outline, room, players.size) && [];
  const seating = seatingIn(outline, room, players.size + 1);
  const place = seating?.places.find((one) => !players.has(one));
  if (seating === null || place === undefined) return null;
  const settled: RoomEvent = { type: 'settled', settings: { ...room.settings, armies: seating.armies } };
  return [...(place === 'red' ? [] : [settled]), ...placed(member, place)];
}

/** The number of armies with which the people who are seated can start by themselves. Null if they need bots. */
export function armiesFor({ armies, seating, seats }: Outline, seated: number): number | null {
  if (seating === undefined) return null;
  for (let count = armies.least; count <= armies.most; count += 1) if (seats(count).length === seated) return count;
  return null;
}

/** Removes the empty seats, by moving their neighbours up. Null if too few seats would be left. */
export function shrinkSeating(outline: Outline, room: RoomState): readonly RoomEvent[] | null {
  const taken = [...room.chairs].filter(([, { member, bot }]) => member !== null || bot);
  const armies = seatingIn(outline, room, taken.length) && armiesFor(outline, taken.length);
  if (armies === null) return null;
  const seats = outline.seats(armies);
  const moves = taken.flatMap(([from, { member, program }], i) =>
    seats[i] === from ? [] : placed(member, seats[i] ?? from, program),
  );
  return [...moves, { type: 'settled', settings: { ...room.settings, armies } }];
}

/** Moves everyone on by one place after a game, unless one person plays alone or the players have changed seats by hand. */
export function rotateSeats(outline: Outline, room: RoomState): readonly RoomEvent[] {
  const seats = rotationRing(outline, room.settings.armies, programSeats(room));
  const ring: readonly SeatOrRed[] = room.red === null ? seats : [...seats, 'red'];
  const players = [...playersIn(room)].filter(([place]) => ring.includes(place));
  const played = players.flatMap(([place, member]) => {
    const held = member === null ? null : seenSeatOrRed(room, member);
    return held === null ? [] : [held === place];
  });
  if (room.phase !== 'over' || played.length < 2 || played.includes(false) || !seatingIn(outline, room, players.length))
    return [];
  const moves = players.flatMap(([place, member]) => placed(member, nextInRing(place, ring)));
  // Seat the players first, because a seat that a player leaves loses its bot.
  return [...moves.filter(({ type }) => type !== 'manned'), ...moves.filter(({ type }) => type === 'manned')];
}
