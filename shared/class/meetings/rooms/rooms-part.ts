/** A meeting's rooms, their settings, and who sits where. `seats.ts` works out the places. */
import { selectableProtocols } from '#shared/engine/game/outline.ts';
import { findProtocol, protocolIdOf, protocolIn } from '#shared/engine/game/protocol-id.ts';
import { COMMON_DEFAULTS, defaultSettings } from '#shared/engine/room/settings.ts';
import { mapped, withEntry } from '../../base/collections.ts';
import type { MeetingsContext, MeetingsDecision, MeetingsPart, MeetingsState, MeetingsEvent } from '../types.ts';
import { done, refuse } from '../../base/decision.ts';
import type { SeatPlace } from '../../base/people.ts';
import type { StoredStep } from '../agenda/agenda.ts';
import { moveByHand, seatStudents, swapStudents } from './seats.ts';
import { hasSittingBegun, outlineInPlay } from './games.ts';
import { seatsIn } from './seating.ts';
import { sittingOf, ticketSittings } from '../sittings.ts';
import { firstStepRefusal } from '../steps/table.ts';
import type { RoomsDeclaration, ClassSettings } from './types.ts';

export const roomsPart: MeetingsPart<RoomsDeclaration> = {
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
    enrolled(state, event) {
      const members = new Map([...(state.members.get(event.room) ?? []), ...Object.entries(event.members)]);
      return { members: withEntry(state.members, event.room, members) };
    },
    round: (_, { round }) => ({ round }),
  },
  follows: {
    'meeting-ended': ({ round }) => ({ rooms: [], round: round + 1 }),
  },
};

function unseated(
  students: MeetingsState['students'],
  isGone: (place: SeatPlace) => boolean,
): MeetingsState['students'] {
  return mapped(students, (one) => (one.place && isGone(one.place) ? { token: one.token, place: null } : one));
}

/** A meeting is about one protocol, so that can change only before it begins. The rooms then close, because seats differ. */
function settle(
  state: MeetingsState,
  settings: ClassSettings,
  { protocols, playing }: MeetingsContext,
  steps = state.plan.steps,
): MeetingsDecision {
  const next = findProtocol(selectableProtocols(protocols), settings.room);
  if (next === undefined) return refuse('not-offered');
  const { campaignOf, armies } = outlineInPlay(protocols, { ...state, settings });
  const fits = armies.least <= settings.room.armies && settings.room.armies <= armies.most;
  if (campaignOf !== undefined && !fits) return refuse('not-offered');
  if (playing.size > 0) return refuse('game-on');
  const settled: MeetingsEvent = { type: 'settled', settings };
  if (protocolIdOf(settings.room) === protocolIdOf(state.settings.room)) return done(settled);
  const hasBegun = hasSittingBegun(state) || ticketSittings(state, sittingOf(state).meeting).length > 0;
  if (hasBegun) return refuse('meeting-begun');
  const misfit = firstStepRefusal(next.outline, steps);
  if (misfit) return refuse(misfit);
  return done(...state.rooms.map((room): MeetingsEvent => ({ type: 'unroomed', room })), settled);
}

export function withProtocol(
  state: MeetingsState,
  { protocol, steps }: { readonly protocol?: string; readonly steps: readonly StoredStep[] },
  planned: MeetingsDecision,
  context: MeetingsContext,
): MeetingsDecision {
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
