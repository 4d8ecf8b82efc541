/** A meeting's rooms, their settings, and who sits where. `seats.ts` works out the places. */
import { selectableProtocols } from '#shared/engine/game/outline.ts';
import { findProtocol, protocolIdOf, protocolIn } from '#shared/engine/game/protocol-id.ts';
import type { Member } from '#shared/engine/room/events.ts';
import { COMMON_DEFAULTS, defaultSettings, type RoomSettings } from '#shared/engine/room/settings.ts';
import { mapped, withEntry, without } from '../../base/collections.ts';
import type { ClassPart, Deciding } from '../../base/part.ts';
import type { ClassEvent, ClassState } from '../../base/class.ts';
import { done, refuse, type ClassDecision } from '../../base/decision.ts';
import type { LeftoverPolicy, SeatPlace, Student } from '../../base/people.ts';
import type { StoredStep } from '../agenda/agenda.ts';
import { moveByHand, seatStudents, swapStudents } from './seats.ts';
import { attemptRoomsOf } from '../../homework/assignments.ts';
import { hasSittingBegun, outlineInPlay } from './games.ts';
import { seatsIn } from './seating.ts';
import { sittingOf, ticketSittings } from '../sittings.ts';
import { firstStepRefusal } from '../steps/table.ts';

export interface ClassSettings {
  readonly room: RoomSettings;
  readonly leftovers: LeftoverPolicy;
}

interface Rooms {
  state: {
    readonly settings: ClassSettings;
    /** Codes, in order of opening. */
    readonly rooms: readonly string[];
    /** Maps each room's current and former members to students. Closed rooms are included. */
    readonly members: ReadonlyMap<string, ReadonlyMap<Member, Student>>;
    /** The current round, counted from 1. New games belong to it. */
    readonly round: number;
  };
  commands:
    | { readonly type: 'settle'; readonly settings: ClassSettings }
    /** Seats every waiting student, in new rooms where none is free. With `all`, everyone moves to new rooms. */
    | { readonly type: 'seat'; readonly all: boolean }
    | { readonly type: 'move'; readonly student: Student; readonly place: SeatPlace | null }
    | { readonly type: 'swap'; readonly students: readonly [Student, Student] }
    | { readonly type: 'close'; readonly room: string };
  /** These students have become these members of a room. */
  internalCommands: {
    readonly type: 'enrol';
    readonly room: string;
    readonly members: Readonly<Record<Member, Student>>;
  };
  events:
    | { readonly type: 'settled'; readonly settings: ClassSettings }
    | { readonly type: 'roomed'; readonly room: string }
    | { readonly type: 'unroomed'; readonly room: string }
    /** Null: back in the waiting room. `byHand`: the instructor chose this. */
    | { readonly type: 'placed'; readonly student: Student; readonly place: SeatPlace | null; readonly byHand?: true }
    /** Maps the members of a room to students. The room's games use the member pseudonyms. */
    | { readonly type: 'enrolled'; readonly room: string; readonly members: Readonly<Record<Member, Student>> }
    /** The next round (2 or higher) begins. Games played from now on belong to it. */
    | { readonly type: 'round'; readonly round: number };
}

declare module '../../base/class.ts' {
  interface DeclaredParts {
    rooms: Rooms;
  }
}

export const roomsPart: ClassPart<Rooms> = {
  state: {
    settings: { room: { armies: 0, ...COMMON_DEFAULTS }, leftovers: 'bots' },
    rooms: [],
    members: new Map(),
    round: 1,
  },
  commands: {
    settle: (state, { settings }, context) => settle(state, settings, context),
    seat: (state, { all }, context) => seatStudents(context.protocol.outline, state, all, context),
    move: (state, { student, place }, { protocols }) =>
      moveByHand(outlineInPlay(protocols, state), state, student, place),
    swap: (state, { students }) => swapStudents(state, students),
    close({ rooms }, { room }, { playing }) {
      if (playing.has(room)) return refuse('game-on');
      return rooms.includes(room) ? done({ type: 'unroomed', room }) : refuse('not-in-class');
    },
  },
  internalCommands: {
    enrol(state, { room, members }) {
      const known = state.members.get(room);
      const news = Object.entries(members).filter(([member, student]) => known?.get(member) !== student);
      return news.length === 0 ? done() : done({ type: 'enrolled', room, members: Object.fromEntries(news) });
    },
  },
  events: {
    /** Students on the seats of removed armies go back to waiting. */
    settled({ students }, { settings }, protocols) {
      const { outline } = protocolIn(protocols, settings.room);
      const isGone = ({ room, seat }: SeatPlace): boolean =>
        seat !== null && !seatsIn(outline, settings.room, students.values(), room).includes(seat);
      return { settings, students: unseated(students, isGone) };
    },
    roomed: ({ rooms }, { room }) => ({ rooms: [...rooms, room] }),
    unroomed: ({ students, rooms }, { room }) => ({
      students: unseated(students, (place) => place.room === room),
      rooms: rooms.filter((one) => one !== room),
    }),
    placed({ students }, { student, place, byHand }) {
      const enrolled = students.get(student);
      if (!enrolled) return {};
      return { students: withEntry(students, student, { token: enrolled.token, place, ...(byHand && { byHand }) }) };
    },
    enrolled(state, event) {
      const members = new Map([...(state.members.get(event.room) ?? []), ...Object.entries(event.members)]);
      return { members: withEntry(state.members, event.room, members) };
    },
    round: (_, { round }) => ({ round }),
  },
  follows: {
    'meeting-ended': ({ round }) => ({ rooms: [], round: round + 1 }),
    deleted: (state, { who }) => ({ members: without(state.members, attemptRoomsOf(state, who)) }),
  },
};

function unseated(students: ClassState['students'], isGone: (place: SeatPlace) => boolean): ClassState['students'] {
  return mapped(students, (one) => (one.place && isGone(one.place) ? { token: one.token, place: null } : one));
}

/** A meeting is about one protocol, so that can change only before it begins. The rooms then close, because seats differ. */
function settle(
  state: ClassState,
  settings: ClassSettings,
  { protocols, playing }: Deciding,
  steps = state.plan.steps,
): ClassDecision {
  const next = findProtocol(selectableProtocols(protocols), settings.room);
  if (next === undefined) return refuse('not-offered');
  const { campaignOf, armies } = outlineInPlay(protocols, { ...state, settings });
  const fits = armies.least <= settings.room.armies && settings.room.armies <= armies.most;
  if (campaignOf !== undefined && !fits) return refuse('not-offered');
  if (playing.size > 0) return refuse('game-on');
  const settled: ClassEvent = { type: 'settled', settings };
  if (protocolIdOf(settings.room) === protocolIdOf(state.settings.room)) return done(settled);
  const hasBegun = hasSittingBegun(state) || ticketSittings(state, sittingOf(state).meeting).length > 0;
  if (hasBegun) return refuse('meeting-begun');
  const misfit = firstStepRefusal(next.outline, steps);
  if (misfit) return refuse(misfit);
  return done(...state.rooms.map((room): ClassEvent => ({ type: 'unroomed', room })), settled);
}

export function withProtocol(
  state: ClassState,
  { protocol, steps }: { readonly protocol?: string; readonly steps: readonly StoredStep[] },
  planned: ClassDecision,
  context: Deciding,
): ClassDecision {
  if (!planned.ok) return planned;
  const { outline } = context.protocol;
  if (protocol === undefined || protocol === outline.id) {
    const misfit = firstStepRefusal(outline, steps);
    return misfit ? refuse(misfit) : planned;
  }
  const next = findProtocol(selectableProtocols(context.protocols), { protocol });
  if (next === undefined) return refuse('not-offered');
  const settled = settle(state, { ...state.settings, room: defaultSettings(next.outline) }, context, steps);
  return settled.ok ? done(...settled.events, ...planned.events) : settled;
}
