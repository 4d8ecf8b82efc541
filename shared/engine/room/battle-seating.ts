/** Who plays where in a battle among friends, and how much they have played before. */
import type { Outline } from '../game/outline.ts';
import { modeOf } from '../game/mode.ts';
import { acceptorOf, armyOf, isProposer, proposerOf, type Seat } from '../game/seats.ts';
import { NO_SET_STANDINGS } from './battle-set.ts';
import { neededSeat } from './campaign-seating.ts';
import { settingsInEffect } from './programs.ts';
import type { Member, RoomEvent } from './events.ts';
import type { PlayHistory } from './hosting.ts';
import { nextInRing, rotationRing } from './rotation.ts';
import { programSeats } from './parts/members.ts';
import type { RoomState } from './state.ts';

function withParts({ story }: Outline, { settings }: RoomState, seats: readonly Seat[]): readonly Seat[] {
  return modeOf(settings) === 'story' ? seats.filter((seat) => story?.seats.includes(seat)) : seats;
}

/** The open seats that take part in the next game. Armies without a person come first, so that each friend has an order to give. */
export function seatsForNewcomer(outline: Outline, room: RoomState, open: readonly Seat[]): readonly Seat[] {
  const taken = outline.officerCampsAlone ? [] : [...room.chairs.keys()].filter((seat) => !open.includes(seat));
  const neighbours = (seat: Seat): number => taken.filter((other) => armyOf(other) === armyOf(seat)).length;
  return [...withParts(outline, room, open)].sort((a, b) => neighbours(a) - neighbours(b));
}

/**
 * Gives each person a seat that takes part in the battle, if there are enough, and puts bots in the other seats. With
 * `swap`, people change roles first. A program is written for one role, so it keeps its seat.
 */
export function seatForBattle(outline: Outline, room: RoomState, swap: boolean): readonly RoomEvent[] {
  const programs = programSeats(room);
  const ring = rotationRing(outline, room.settings.armies, programs);
  const parts = withParts(outline, room, ring);
  const wanted = ring.flatMap((seat) => {
    const member = room.chairs.get(seat)?.member ?? null;
    return member === null ? [] : [[swap ? otherRole(outline, seat, ring) : seat, member] as const];
  });
  const places = new Map<Seat, Member>(wanted.filter(([seat]) => parts.includes(seat)));
  const isFree = (seat: Seat): boolean => !places.has(seat);
  for (const [seat, member] of wanted.filter(([one]) => !parts.includes(one))) {
    const free = parts.filter(isFree);
    const sameRole = free.find((one) => isProposer(one) === isProposer(seat));
    places.set(sameRole ?? neededSeat(free, [...places.keys()]) ?? ring.find(isFree) ?? seat, member);
  }
  // Seat the players first, because a seat that a player leaves loses its bot.
  return [
    ...[...places].map(([seat, member]): RoomEvent => ({ type: 'sat', member, seat })),
    ...ring.filter(isFree).map((seat): RoomEvent => ({ type: 'manned', seat, bot: true })),
    // A story scene allows only its scripted captures, so the red army's commander stands down.
    ...(modeOf(room.settings) !== 'story' || room.red === null ? [] : [{ type: 'stood', member: room.red } as const]),
  ];
}

/** Swaps an army's officer and general. If the protocol's officer has no general, everyone rotates by one seat instead. */
export function otherRole({ officerCampsAlone }: Outline, seat: Seat, ring: readonly Seat[]): Seat {
  if (officerCampsAlone) return nextInRing(seat, ring);
  return (isProposer(seat) ? acceptorOf : proposerOf)(armyOf(seat));
}

/**
 * Works out the players' experience. A veteran has faced the cunning red army in both roles, and gets no coaching. The
 * opening varies once half of the people are veterans, so that one latecomer doesn't make everyone start again.
 */
export function playHistoryOf(room: RoomState): PlayHistory {
  const { settings, chairs, seatsFought, learnt, sets = NO_SET_STANDINGS } = room;
  const people = [...chairs].flatMap(([seat, { member, program }]) =>
    member === null || program ? [] : [{ seat, member }],
  );
  const rolesOf = (member: Member): number => new Set([...(seatsFought?.get(member) ?? [])].map(isProposer)).size;
  const veterans = people.flatMap(({ seat, member }) => (settings.cunning && rolesOf(member) === 2 ? [seat] : []));
  const hasObeyed = ({ member }: { readonly member: Member }): boolean =>
    sets.turns['obeyed']?.includes(member) === true;
  // A general's automatic order could end the battle before their officer has ever given an order.
  const awaitsOfficer = (seat: Seat): boolean =>
    people.some((one) => one.seat === proposerOf(armyOf(seat)) && !hasObeyed(one));
  const obeying = people.flatMap((one) => (hasObeyed(one) && !awaitsOfficer(one.seat) ? [one.seat] : []));
  return {
    obeying: settingsInEffect(room).standingOrders ? obeying : [],
    isVaried: veterans.length > 0 && 2 * veterans.length >= people.length,
    uncoached: settings.level === 'coached' && !settings.keepLevel ? veterans : [],
    ...(learnt && { learnt: Object.fromEntries(people.map(({ seat, member }) => [seat, learnt[member] ?? []])) }),
    // A class's single games keep no score.
    sets:
      settings.sets && (room.class === null || room.series !== undefined)
        ? { ...sets, members: new Map(people.map(({ seat, member }) => [seat, member])) }
        : null,
  };
}
