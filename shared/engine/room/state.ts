/** The state that every room has, and the questions that are asked of it. Each file in `parts/` adds the fields of its subject. */
import type { Outlined } from '../game/outline.ts';
import type { Seat } from '../game/seats.ts';
import type { Member, RoomEvent } from './events.ts';
import type { RoomSettings } from './settings.ts';

export type RoomGamePhase = 'lobby' | 'playing' | 'over';

export interface SeatOccupant {
  readonly member: Member | null;
  readonly bot: boolean;
  /** The member is a student's program. */
  readonly program?: true;
}

/** The part of a game that a member may see, and so has seen: a seat's log, or the red army's. */
export type SeatOrRed = Seat | 'red';

export type SeatsByMember = ReadonlyMap<Member, ReadonlySet<Seat>>;

/** The parts add to this by declaration merging, so that each can read the whole state without a circle of imports. */
export interface RoomState {
  readonly code: string;
  /** The class that assigns this room's seats. Null if members choose their own seats. */
  readonly class: string | null;
  /** The number of the class assignment that somebody plays alone here. Null in other rooms. */
  readonly attempt: number | null;
  readonly settings: RoomSettings;
  readonly phase: RoomGamePhase;
  /** The game that is played, or was played last. */
  readonly session: string | null;
  readonly speed: number;
  /** The class has paused the game. `still`: it was paused before. */
  readonly frozen: { readonly still: boolean } | null;
  /** Everyone here may have the record of the last game. */
  readonly released: boolean;
  /** The class has closed the records of the nights and battles. */
  readonly withheld: boolean;
}

/** What the events do to one part's fields. A handler gets the state from before its event, and returns the fields that change. */
export type RoomPart = {
  readonly [Type in RoomEvent['type']]?: (
    room: RoomState,
    event: RoomEvent & { readonly type: Type },
    protocols: Outlined,
  ) => Partial<RoomState>;
};

/** How many past games a room remembers. It is limited because a room is held in memory. */
export const GAMES_KEPT = 30;

export function seatOf({ chairs }: RoomState, member: Member): Seat | null {
  for (const [seat, chair] of chairs) if (chair.member === member) return seat;
  return null;
}

/** The members who have a seat or command the red army, in order of arrival. */
export function playersIn(room: RoomState): readonly Member[] {
  return [...room.members.keys()].filter((member) => member === room.red || seatOf(room, member) !== null);
}

export function isCoveredByBot({ chairs }: RoomState, member: Member | null): boolean {
  return member !== null && [...chairs.values()].some((chair) => chair.member === member && chair.bot);
}

export function programSeats({ chairs }: RoomState): readonly Seat[] {
  return [...chairs].flatMap(([seat, { program }]) => (program ? [seat] : []));
}

/** The seat, or red army, whose log the member sees at the moment. Null for a watcher. */
export function seatOrRedOf(room: RoomState, member: Member): SeatOrRed | null {
  return seatOf(room, member) ?? room.partners.get(member) ?? (room.red === member ? 'red' : null);
}

/** The seat, or red army, whose log the member has seen in the current or last game. */
export function seenSeatOrRed({ held, members }: RoomState, member: Member): SeatOrRed | null {
  return held.get(members.get(member) ?? '') ?? null;
}

export function sightsIn(room: RoomState): ReadonlyMap<Member, SeatOrRed> {
  return new Map(
    [...room.members.keys()].flatMap((member) => {
      const sight = seenSeatOrRed(room, member);
      return sight === null ? [] : [[member, sight] as const];
    }),
  );
}

export function memberWith({ members }: RoomState, tokenHash: string): Member | null {
  for (const [member, hash] of members) if (hash === tokenHash) return member;
  return null;
}

/** Whether people may join without approval. During a game, a player could read a bot's seat under a second name. */
export function isOpenToJoin({ phase, guarded }: RoomState): boolean {
  return phase !== 'playing' && !guarded;
}

/** A game among friends is over, and no other follows until their host starts one. */
export function awaitsHost({ class: ofClass, phase, intermission }: RoomState): boolean {
  return ofClass === null && phase === 'over' && !intermission;
}

/** Adds the seats that the members have now to those that they had before. */
export function withPresentSeats(
  { members, chairs, keepsBots }: RoomState,
  before: SeatsByMember = new Map(),
): SeatsByMember {
  const seats = new Map([...before].filter(([member]) => members.has(member)));
  for (const [seat, { member, bot }] of chairs) {
    // Don't count a seat that a bot covered: the bot may have played the whole game, so its player still needs the coach.
    if (member !== null && !(keepsBots && bot)) seats.set(member, new Set(seats.get(member)).add(seat));
  }
  return seats;
}
