/**
 * With the setting `versus`, the players take turns to command the red army in a short game (ADR 60). The commander has a
 * few moves, and wins unless the armies have attacked together at a chosen time by the deadline.
 */
import type { RedLimits } from '../game/header.ts';
import type { Outline } from '../game/outline.ts';
import { armyOf, isProposer, type Seat } from '../game/seats.ts';
import { otherRole } from './battle-seating.ts';
import type { Member, RoomEvent } from './events.ts';
import { rotationRing } from './rotation.ts';
import type { RoomSettings } from './settings.ts';
import { seatOf, type RoomState } from './state.ts';

/**
 * The deadline in milliseconds of game time, by the number of people in the armies. Bots are quicker than people, and
 * five people make more moves than the red army can stop. `bench -- versus` measures how fair it is.
 */
const DEADLINE_MS = { none: 105_000, some: 145_000, many: 130_000 };
/** How many moves the red army gets against one, two, or more human officers. Each officer can finish what another has begun. */
const MOVES = [6, 7, 9];

/** Overrides the room's settings in the header. Messengers walk slowly enough to be tapped, and there are no last orders. */
export function versusRules(
  { valley }: RoomSettings,
  people: readonly Seat[],
): Partial<RoomSettings> & { readonly redLimits: RedLimits } {
  const moves = MOVES.slice(0, Math.max(1, people.filter(isProposer).length)).at(-1) ?? 0;
  const ends = DEADLINE_MS[people.length === 0 ? 'none' : people.length < 5 ? 'some' : 'many'];
  return {
    valley: { ...valley, walk: [4000, 6000] },
    night: ends,
    dawn: 0,
    redLimits: { moves, ends },
  };
}

/** The next commander: a volunteer since the last game, or else whoever has waited longest. Null with fewer than two people. */
export function nextCommander(room: RoomState, isHere: (member: Member) => boolean): Member | null {
  const had = room.sets?.turns['red'] ?? [];
  const players = [...room.members.keys()].filter(
    (one) => isHere(one) && (one === room.red || seatOf(room, one) !== null),
  );
  // The host goes last, because the host is the one who starts each game.
  const turn = (member: Member): number =>
    had.includes(member) ? had.indexOf(member) : member === room.host ? -1 : -2;
  const volunteer = players.find((one) => one === room.red && one !== had.at(-1));
  return players.length < 2 ? null : (volunteer ?? players.sort((a, b) => turn(a) - turn(b))[0] ?? null);
}

/**
 * Gives this member command of the red army, or with null gives it back to the server. Everyone else changes roles, and so does
 * the last commander, who returns to the armies. Against a friend, one of the people is always an officer.
 */
export function changeSides(outline: Outline, room: RoomState, commander: Member | null): readonly RoomEvent[] {
  const { chairs, red, redsSeat = 'A1', settings } = room;
  const programs = [...chairs].flatMap(([seat, { program }]) => (program ? [seat] : []));
  const ring = rotationRing(outline, settings.armies, programs);
  const places = new Map<Seat, Member>();
  /** Puts the member in the free seat most like `wanted`: of the same role, and in an army that has nobody yet. */
  function seat(member: Member, wanted: Seat): void {
    const isTaken = (army: number): boolean => [...places.keys()].some((one) => armyOf(one) === army);
    const cost = (one: Seat): number =>
      4 * Number(isProposer(one) !== isProposer(wanted)) + 2 * Number(isTaken(armyOf(one))) + Number(one !== wanted);
    const [best] = ring.filter((one) => !places.has(one)).sort((a, b) => cost(a) - cost(b));
    if (best !== undefined) places.set(best, member);
  }
  const last = [...ring.map((one) => [one, chairs.get(one)?.member ?? null] as const), [redsSeat, red] as const];
  const wishes = last.flatMap(([one, member]) =>
    member === null || member === commander ? [] : [{ member, wanted: otherRole(outline, one, ring) }],
  );
  const needsOfficer = commander !== null && !wishes.some(({ wanted }) => isProposer(wanted));
  for (const [i, { member, wanted }] of wishes.entries())
    seat(member, needsOfficer && i === wishes.length - 1 ? otherRole(outline, wanted, ring) : wanted);
  const isLeftOut = red !== null && red !== commander && ![...places.values()].includes(red);
  return [
    ...(isLeftOut ? [{ type: 'stood', member: red } as const] : []),
    ...(commander === null || commander === red ? [] : [{ type: 'commanded', member: commander } as const]),
    ...[...places].map(([one, member]): RoomEvent => ({ type: 'sat', member, seat: one })),
    ...ring.filter((one) => !places.has(one)).map((one): RoomEvent => ({ type: 'manned', seat: one, bot: true })),
  ];
}
