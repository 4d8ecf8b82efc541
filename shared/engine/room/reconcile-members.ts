/** Changes a room's members and seats to match what its class wants. Pure and idempotent. */
import type { Seat } from '../game/seats.ts';
import { mayTakeSeatOrRed } from './decide.ts';
import { evolveRoom } from './evolve.ts';
import type { Member, RoomEvent } from './events.ts';
import { isCoveredByBot, seatOrRedOf, seatOf, type SeatOrRed } from './parts/members.ts';
import type { RoomState } from './state.ts';
import type { Outlined } from '../game/outline.ts';

/** Somebody who belongs in the room, by the hash of their token. */
export interface DesiredMember {
  readonly token: string;
  readonly as: 'player' | 'partner' | 'watcher' | 'red';
  readonly seat: Seat | null;
}

/** The host always stays. A member who has seen another seat of this game cannot take the new one, and watches. */
export function reconcileMembers(
  protocols: Outlined,
  room: RoomState,
  wanted: readonly DesiredMember[],
): readonly RoomEvent[] {
  const events: RoomEvent[] = [];
  let state = room;
  const add = (event: RoomEvent): void => {
    events.push(event);
    state = evolveRoom(protocols, state, event);
  };
  const byToken = new Map(wanted.map((one) => [one.token, one]));
  for (const [member, token] of room.members) {
    if (member !== room.host && !byToken.has(token)) add({ type: 'left', member });
  }
  const present = new Set(room.members.values());
  for (const { token } of wanted) {
    if (!present.has(token)) add({ type: 'joined', member: `m${state.joined + 1}`, token });
  }
  const moves = [...state.members].flatMap(([member, token]) => {
    const one = member === room.host ? undefined : byToken.get(token);
    return one !== undefined && !isThere(state, member, one) ? [{ member, one }] : [];
  });
  // All moving members stand up first, so that two can swap seats.
  for (const { member } of moves) if (seatOrRedOf(state, member) !== null) add({ type: 'stood', member });
  for (const { member, one } of moves) {
    if (one.seat !== null && !state.chairs.has(one.seat)) continue;
    const move = moveTo(member, one);
    if (move === null || !mayTakeSeatOrRed(state, member, sightIn(one) ?? 'red')) continue;
    add(move);
    if (move.type === 'sat' && room.keepsBots && isCoveredByBot(room, member))
      add({ type: 'manned', seat: move.seat, bot: true, ...(room.idle?.includes(member) && { idle: true }) });
  }
  return events;
}

function sightIn({ as, seat }: DesiredMember): SeatOrRed | null {
  return as === 'red' ? 'red' : seat;
}

function isThere(room: RoomState, member: Member, { as, seat }: DesiredMember): boolean {
  switch (as) {
    case 'player':
      return seatOf(room, member) === seat;
    case 'partner':
      return room.partners.get(member) === seat;
    case 'red':
      return room.red === member;
    case 'watcher':
      return seatOrRedOf(room, member) === null;
  }
}

function moveTo(member: Member, { as, seat }: DesiredMember): RoomEvent | null {
  if (as === 'red') return { type: 'commanded', member };
  if (seat === null) return null;
  return { type: as === 'player' ? 'sat' : 'paired', member, seat };
}
