/**
 * With the setting `versus`, the players take turns to command the red army in a short game (ADR 60). The commander has a
 * few moves, and wins unless the armies have attacked together at a chosen time by the deadline. Such a game is a turn of a
 * match, unless the commander plays alone.
 */
import type { GameHeader, RedLimits } from '../game/header.ts';
import { isContested } from '../game/mode.ts';
import type { Outline } from '../game/outline.ts';
import { acceptorsOf, armyOf, isAcceptor, isProposer, proposersOf, type Seat } from '../game/seats.ts';
import { otherRole } from './battle-seating.ts';
import { settingsInEffect } from './programs.ts';
import type { Member, RoomEvent } from './events.ts';
import { runningMatch, stillToCommand } from './match.ts';
import { rotationRing } from './rotation.ts';
import type { RoomSettings } from './settings.ts';
import { playersIn } from './parts/members.ts';
import type { RoomState } from './state.ts';

/** A messenger's shortest and longest walk: just long enough to see it and tap it. All times are milliseconds of game time. */
export const VERSUS_WALK = [3000, 3400] as const;

/** The limits of a commander who plays alone against bots. */
const SOLO_LIMITS: RedLimits = { moves: 6, ends: 80_000 };

/** The limits of a turn against one, two, or more people. `bench -- versus` measures how fair they are. */
const TURN_LIMITS: readonly RedLimits[] = [
  { moves: 5, ends: 85_000 },
  { moves: 5, ends: 105_000 },
  { moves: 5, ends: 100_000 },
  { moves: 5, ends: 100_000 },
  { moves: 6, ends: 100_000 },
];
/** How long bots think in a turn. Without a person among the generals, they take as long as practised people would. */
const TURN_PACE = { withGeneral: [500, 1000], alone: [1000, 3000] } as const;

/** In a turn, a bot takes over from an idle or absent defender after this long. */
export const MATCH_TAKEOVER_MS = { idle: 15_000, absent: 8000 };

/** A match keeps its first deadline while people come and go, so that the commanders' times can be compared. */
function turnLimits(room: RoomState, people: readonly Seat[]): RedLimits {
  const { moves = 0, ends = 0 } = TURN_LIMITS.slice(0, Math.max(1, people.length)).at(-1) ?? {};
  return { moves, ends: runningMatch(room.match).turns[0]?.ends ?? ends };
}

/**
 * Overrides the room's settings in the header. There are no last orders. The pace and the deadline are fixed before the game
 * begins, because a change in either would tell the defenders what the commander has spent.
 */
export function versusRules(
  room: RoomState,
  people: readonly Seat[],
): Partial<RoomSettings> & Pick<GameHeader, 'redLimits' | 'match'> {
  const isMatch = room.red !== null && isTurn(room, room.red);
  const redLimits = isMatch ? turnLimits(room, people) : SOLO_LIMITS;
  return {
    valley: { ...room.settings.valley, walk: VERSUS_WALK },
    night: redLimits.ends,
    dawn: 0,
    redLimits,
    ...(isMatch && { match: true, pace: people.some(isAcceptor) ? TURN_PACE.withGeneral : TURN_PACE.alone }),
  };
}

/** Whether the room's games against a friend are the turns of a match. */
export function playsMatches(room: RoomState): boolean {
  const settings = settingsInEffect(room);
  return room.class === null && isContested(settings) && settings.versus === true;
}

/** Whether a game under this commander would be a turn of a match. */
export function isTurn(room: RoomState, commander: Member): boolean {
  return playsMatches({ ...room, red: commander }) && playersIn(room).some((player) => player !== commander);
}

/** Whether a match has begun, and isn't over. Its first turn is part of it. */
export function isMatchRunning(room: RoomState): boolean {
  const hasCommander = room.phase === 'playing' && [...room.held.values()].includes('red');
  return room.match?.isOver === false || (hasCommander && playsMatches(room));
}

/** The players, beginning with whoever has waited longest to command. */
function byLongestWait(room: RoomState): readonly Member[] {
  const had = room.sets?.turns['red'] ?? [];
  // The host goes last, because the host is the one who starts each game.
  const turn = (member: Member): number =>
    had.includes(member) ? had.indexOf(member) : member === room.host ? -1 : -2;
  return playersIn(room).toSorted((a, b) => turn(a) - turn(b));
}

/**
 * The players in the order in which they will command: a volunteer since the last game, or a commander whose turn didn't count,
 * then whoever has waited longest, and last those who are away.
 */
function queueOf(room: RoomState, isHere: (member: Member) => boolean): readonly Member[] {
  const last = runningMatch(room.match).turns.at(-1);
  const isVolunteer = room.red !== room.sets?.turns['red']?.at(-1);
  const first = room.red !== null && isVolunteer ? room.red : last?.counts === false ? last.commander : null;
  const rank = (member: Member): number => (isHere(member) ? Number(member !== first) : 2);
  return byLongestWait(room).toSorted((a, b) => rank(a) - rank(b));
}

/** Those who will still command in the running match, or else in a new one. */
export function turnsToCome(room: RoomState, isHere: (member: Member) => boolean): readonly Member[] {
  return stillToCommand(runningMatch(room.match), queueOf(room, isHere));
}

/** Null with fewer than two people, and while everyone who is owed a turn is away. */
export function nextCommander(room: RoomState, isHere: (member: Member) => boolean): Member | null {
  if (playersIn(room).filter(isHere).length < 2) return null;
  return (playsMatches(room) ? turnsToCome : queueOf)(room, isHere).find(isHere) ?? null;
}

/**
 * Seats a turn of a match. Two of every three defenders are generals, and at least one is an officer. The latest commanders are
 * the officers, so everyone has each role.
 */
export function seatForTurn(outline: Outline, room: RoomState, commander: Member): readonly RoomEvent[] {
  const { armies } = room.settings;
  const defenders = byLongestWait(room)
    .filter((player) => player !== commander)
    .toReversed();
  const generals = Math.min(armies, defenders.length - 1, Math.round((2 * defenders.length) / 3));
  // Officers fill the armies from the first and generals from the last, so that people are spread over the camps.
  const seats = [...proposersOf(armies).slice(0, defenders.length - generals), ...acceptorsOf(armies).toReversed()];
  const taken = seats.slice(0, defenders.length);
  return [
    ...(commander === room.red ? [] : [{ type: 'commanded', member: commander } as const]),
    ...defenders.map((member, i): RoomEvent => {
      const seat = taken[i];
      return seat === undefined ? { type: 'stood', member } : { type: 'sat', member, seat };
    }),
    ...outline
      .seats(armies)
      .flatMap((seat): RoomEvent[] => (taken.includes(seat) ? [] : [{ type: 'manned', seat, bot: true }])),
  ];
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
