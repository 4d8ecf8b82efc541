/** Who is in the room, who sits where, and what each has seen of the running game. */
import type { Outlined } from '../../game/outline.ts';
import { protocolIn } from '../../game/protocol-id.ts';
import type { Seat } from '../../game/seats.ts';
import type { Member } from '../events.ts';
import type { RoomSettings } from '../settings.ts';
import { seatOrRedOf, type RoomPart, type RoomState, type SeatOccupant, type SeatOrRed } from '../state.ts';

declare module '../state.ts' {
  interface RoomState {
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
}

const FREE: SeatOccupant = { member: null, bot: false };

export const membersPart: RoomPart = {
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

function withoutSeat(room: RoomState, member: Member): Pick<RoomState, 'chairs' | 'partners' | 'red'> {
  // During a game, a bot takes over a vacated seat, so that the game does not stall.
  const left: SeatOccupant = room.phase === 'playing' ? { member: null, bot: true } : FREE;
  return {
    chairs: new Map([...room.chairs].map(([seat, chair]) => [seat, chair.member === member ? left : chair])),
    partners: new Map([...room.partners].filter(([other]) => other !== member)),
    red: room.red === member ? null : room.red,
  };
}

function heldNow({ held, members, phase }: RoomState, member: Member, sight: SeatOrRed): RoomState['held'] {
  const token = members.get(member);
  return phase === 'playing' && token !== undefined ? new Map(held).set(token, sight) : held;
}

/** A host without a seat sees everything, and so cannot return to the seat that they had in this game. */
function heldAfter({ held, members, phase, host }: RoomState, member: Member): RoomState['held'] {
  const token = members.get(member);
  return phase === 'playing' && member === host ? new Map([...held].filter(([other]) => other !== token)) : held;
}
