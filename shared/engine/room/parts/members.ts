/** Who is in the room, who sits where, and what each has seen of the running game. */
import type { Outlined } from '../../game/outline.ts';
import { protocolIn } from '../../game/protocol-id.ts';
import type { Seat } from '../../game/seats.ts';
import type { Member } from '../events.ts';
import type { RoomSettings } from '../settings.ts';
import type { BaseRoom, RoomPart } from './base.ts';

export interface SeatOccupant {
  readonly member: Member | null;
  readonly bot: boolean;
  /** The member is a student's program. */
  readonly program?: true;
}

/** The part of a game that a member may see, and so has seen: a seat's log, or the red army's. */
export type SeatOrRed = Seat | 'red';

export interface RoomWithMembers extends BaseRoom {
  readonly host: Member | null;
  /** Those who were replaced as host during the running game. Absent if there are none. */
  readonly formerHosts?: readonly Member[] | undefined;
  /** Everyone here, with the hash of their token, in order of arrival. */
  readonly members: ReadonlyMap<Member, string>;
  /** The number of members who ever joined. It determines the next pseudonym. */
  readonly joined: number;
  /** The host has removed a member, so new members need the host's approval. */
  readonly guarded: boolean;
  readonly chairs: ReadonlyMap<Seat, SeatOccupant>;
  /** The seat that each partner shares. */
  readonly partners: ReadonlyMap<Member, Seat>;
  readonly red: Member | null;
  /** The players who were connected but idle when a bot took over for them. Reconnecting doesn't dismiss that bot. */
  readonly idle?: readonly Member[];
  /**
   * The seat, or red army, whose log each member has seen in the running game. A member who knows one seat may not take
   * another. The key is the token's hash, so the entry survives leaving and rejoining.
   */
  readonly held: ReadonlyMap<string, SeatOrRed>;
}

const FREE: SeatOccupant = { member: null, bot: false };

export const membersPart: RoomPart<RoomWithMembers> = {
  opened: (_, { settings }, protocols) => ({ chairs: chairsFor(protocols, settings, new Map()) }),
  joined: (room, { member, token }) => ({
    host: room.host ?? member,
    members: new Map(room.members).set(member, token),
    joined: room.joined + 1,
  }),
  left(room, { member, removed }) {
    const members = new Map(room.members);
    members.delete(member);
    return { ...withoutSeat(room, member), members, guarded: room.guarded || removed === true };
  },
  'took-over'(room, { member }) {
    if (room.phase !== 'playing' || room.host === null) return { host: member };
    const held = seatOrRedOf(room, member) === null ? heldAfter({ ...room, host: member }, member) : room.held;
    return { host: member, held, formerHosts: [...(room.formerHosts ?? []), room.host] };
  },
  rekeyed(room, event) {
    const before = room.members.get(event.member);
    // The member's `held` entry moves to the new token.
    const held = new Map([...room.held].map(([token, sight]) => [token === before ? event.token : token, sight]));
    return { members: new Map(room.members).set(event.member, event.token), held };
  },
  sat(room, { member, seat, program }) {
    const stood = withoutSeat(room, member);
    const chairs = new Map(stood.chairs).set(seat, { member, bot: false, ...(program && { program }) });
    return { ...stood, chairs, held: heldNow(room, member, seat) };
  },
  paired(room, { member, seat }) {
    const stood = withoutSeat(room, member);
    return { ...stood, partners: new Map(stood.partners).set(member, seat), held: heldNow(room, member, seat) };
  },
  commanded: (room, { member }) => ({ ...withoutSeat(room, member), red: member, held: heldNow(room, member, 'red') }),
  stood: (room, { member }) => ({ ...withoutSeat(room, member), held: heldAfter(room, member) }),
  manned(room, event) {
    const chair = room.chairs.get(event.seat) ?? FREE;
    const chairs = new Map(room.chairs).set(event.seat, { ...chair, bot: event.bot });
    const others = room.idle?.filter((member) => member !== chair.member);
    const idle = event.idle && chair.member !== null ? [...(others ?? []), chair.member] : others;
    return { chairs, ...(idle && { idle }) };
  },
  settled(room, { settings }, protocols) {
    const chairs = chairsFor(protocols, settings, room.chairs);
    return { chairs, partners: new Map([...room.partners].filter(([, seat]) => chairs.has(seat))) };
  },
  resized: ({ settings, chairs }, { armies }, protocols) => ({
    chairs: chairsFor(protocols, { ...settings, armies }, chairs),
  }),
  begun(room) {
    const held = [...room.members].flatMap(([member, token]) => {
      const sight = seatOrRedOf(room, member);
      return sight === null ? [] : [[token, sight] as const];
    });
    return { held: new Map(held) };
  },
  over: () => ({ formerHosts: undefined }),
  cleared: () => ({ held: new Map() }),
};

/** Drops the seats that the settings no longer have. Their players no longer have a seat. */
function chairsFor(
  protocols: Outlined,
  settings: RoomSettings,
  before: ReadonlyMap<Seat, SeatOccupant>,
): Map<Seat, SeatOccupant> {
  const seats = protocolIn(protocols, settings).outline.seats(settings.armies);
  return new Map(seats.map((seat) => [seat, before.get(seat) ?? FREE]));
}

function withoutSeat(room: RoomWithMembers, member: Member): Pick<RoomWithMembers, 'chairs' | 'partners' | 'red'> {
  // During a game, a bot takes over a vacated seat, so that the game does not stall.
  const left: SeatOccupant = room.phase === 'playing' ? { member: null, bot: true } : FREE;
  return {
    chairs: new Map([...room.chairs].map(([seat, chair]) => [seat, chair.member === member ? left : chair])),
    partners: new Map([...room.partners].filter(([other]) => other !== member)),
    red: room.red === member ? null : room.red,
  };
}

function heldNow({ held, members, phase }: RoomWithMembers, member: Member, sight: SeatOrRed): RoomWithMembers['held'] {
  const token = members.get(member);
  return phase === 'playing' && token !== undefined ? new Map(held).set(token, sight) : held;
}

/** A host without a seat sees everything, and so cannot return to the seat that they had in this game. */
function heldAfter({ held, members, phase, host }: RoomWithMembers, member: Member): RoomWithMembers['held'] {
  const token = members.get(member);
  return phase === 'playing' && member === host ? new Map([...held].filter(([other]) => other !== token)) : held;
}

export function seatOf({ chairs }: RoomWithMembers, member: Member): Seat | null {
  for (const [seat, chair] of chairs) if (chair.member === member) return seat;
  return null;
}

/** The members who have a seat or command the red army, in order of arrival. */
export function playersIn(room: RoomWithMembers): readonly Member[] {
  return [...room.members.keys()].filter((member) => member === room.red || seatOf(room, member) !== null);
}

export function isCoveredByBot({ chairs }: RoomWithMembers, member: Member | null): boolean {
  return member !== null && [...chairs.values()].some((chair) => chair.member === member && chair.bot);
}

export function programSeats({ chairs }: RoomWithMembers): readonly Seat[] {
  return [...chairs].flatMap(([seat, { program }]) => (program ? [seat] : []));
}

/** The seat, or red army, whose log the member sees at the moment. Null for a watcher. */
export function seatOrRedOf(room: RoomWithMembers, member: Member): SeatOrRed | null {
  return seatOf(room, member) ?? room.partners.get(member) ?? (room.red === member ? 'red' : null);
}

/** The seat, or red army, whose log the member has seen in the current or last game. */
export function seenSeatOrRed({ held, members }: RoomWithMembers, member: Member): SeatOrRed | null {
  return held.get(members.get(member) ?? '') ?? null;
}

export function sightsIn(room: RoomWithMembers): ReadonlyMap<Member, SeatOrRed> {
  return new Map(
    [...room.members.keys()].flatMap((member) => {
      const sight = seenSeatOrRed(room, member);
      return sight === null ? [] : [[member, sight] as const];
    }),
  );
}

export function memberWith({ members }: RoomWithMembers, tokenHash: string): Member | null {
  for (const [member, hash] of members) if (hash === tokenHash) return member;
  return null;
}

/** Whether people may join without approval. During a game, a player could read a bot's seat under a second name. */
export function isOpenToJoin({ phase, guarded }: RoomWithMembers): boolean {
  return phase !== 'playing' && !guarded;
}
