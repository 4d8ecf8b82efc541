/** The games of a class, from their start to their deletion. */
import { withoutEntry } from '../../base/collections.ts';
import type { ClassPart } from '../../base/part.ts';
import type { ClassState } from '../../base/class.ts';
import { done, refuse } from '../../base/decision.ts';
import type { Scope } from '../../evidence/evidence.ts';
import { gamesAt, agendaStepAt } from '../agenda/agenda.ts';
import { attemptRoomsOf } from '../../homework/assignments.ts';
import { findClassGame, type ClassGameEntry } from './games.ts';
import { playActivity } from '../participation/turnout.ts';
import { rulesOf } from '../steps/table.ts';
import { adoptTickets } from '../../evidence/portfolio-part.ts';

/** How many games stay in the list after their retention period has ended and they are deleted. */
const LISTED_GONE = 100;

interface Games {
  state: {
    readonly played: readonly ClassGameEntry[];
    /** The rooms of deleted games that are too old to be listed in `played`, by session. */
    readonly expired: ReadonlyMap<string, string>;
    /** The instructor's choice of how many days to keep games. `gameDays` says what it means. */
    readonly keepDays: number | null;
  };
  commands: { readonly type: 'keep'; readonly days: number | null };
  internalCommands:
    | {
        readonly type: 'play';
        readonly room: string;
        readonly session: string;
        readonly at: number;
        readonly lesson?: string;
      }
    /** `due`: the game's retention period ended, so it is not deleted by hand. */
    | { readonly type: 'erase'; readonly session: string; readonly due: boolean };
  events:
    | { readonly type: 'kept'; readonly days: number | null }
    /** `at`: the start time in milliseconds since 1970, missing in older logs. `lesson`: the id of the game's lesson. */
    | {
        readonly type: 'played';
        readonly room: string;
        readonly session: string;
        readonly at?: number;
        /** What the game counts towards. Missing in older logs. */
        readonly scope?: Scope;
        readonly lesson?: string;
      }
    /** The record of this game is deleted. `due`: its retention period ended, so it was not deleted by hand. */
    | { readonly type: 'erased'; readonly session: string; readonly due?: true };
}

declare module '../../base/class.ts' {
  interface DeclaredParts {
    games: Games;
  }
}

export const gamesPart: ClassPart<Games> = {
  state: { played: [], expired: new Map(), keepDays: null },
  commands: { keep: ({ keepDays }, { days }) => (keepDays === days ? done() : done({ type: 'kept', days })) },
  internalCommands: {
    play(state, command) {
      if (state.expired.has(command.session)) return done();
      if (state.played.findLast(({ session }) => session === command.session)) return done();
      return state.rooms.includes(command.room) || state.attempts.has(command.room)
        ? done(...adoptTickets(state), { ...command, type: 'played', scope: scopeOfRoom(state, command.room) })
        : refuse('not-in-class');
    },
    erase(state, { session, due }) {
      if (findClassGame(state, session) === null) return done();
      return done(due ? { type: 'erased', session, due } : { type: 'erased', session });
    },
  },
  events: {
    kept: (_, { days }) => ({ keepDays: days }),
    played(state, { room, session, at = null, lesson = null }) {
      const assignment = state.attempts.get(room)?.assignment;
      const of = assignment === undefined ? placeInMeeting(state, room) : { assignment };
      return { played: state.played.concat({ round: state.round, room, session, at, lesson, gone: false, ...of }) };
    },
    erased(state, event) {
      const index = state.played.findIndex(({ session }) => session === event.session);
      const game = state.played[index];
      if (game === undefined) return {};
      if (event.due) return { played: state.played.with(index, { ...game, gone: true }) };
      // A game that is deleted by hand vanishes from the list, and takes its attempt and result with it.
      const { room, session } = game;
      const played = state.played.toSpliced(index, 1);
      if (state.attempts.get(room)?.session !== session) return { played };
      return { played, attempts: withoutEntry(state.attempts, room), members: withoutEntry(state.members, room) };
    },
  },
  follows: {
    /** Drops old deleted games, as every dashboard is sent the list. An earlier release's games stay, as they decide its grades. */
    'meeting-ended'(state) {
      const gone = state.played.filter(({ session, gone }) => gone && state.marking.games.has(session));
      const old = new Map(gone.slice(0, -LISTED_GONE).map(({ session, room }) => [session, room]));
      if (old.size === 0) return {};
      const played = state.played.filter(({ session }) => !old.has(session));
      return { played, expired: new Map([...state.expired, ...old]) };
    },
    /** Games in meetings belong to everyone who played, so they stay. */
    deleted(state, { who }) {
      const rooms = attemptRoomsOf(state, who);
      return { played: state.played.filter(({ room }) => !rooms.includes(room)) };
    },
  },
};

function scopeOfRoom({ attempts, meeting }: ClassState, room: string): Scope {
  const assignment = attempts.get(room)?.assignment;
  return assignment === undefined ? { meeting } : { assignment };
}

/** The room number and label to store with a game. Rooms close with their meeting, so these can't be looked up later. */
function placeInMeeting(state: ClassState, room: string): Partial<ClassGameEntry> {
  const { rooms, plan } = state;
  if (!rooms.includes(room)) return {};
  const label = rulesOf(agendaStepAt(plan, gamesAt(plan))).games?.label?.(state, room);
  const activity = playActivity(plan);
  return { roomNumber: rooms.indexOf(room) + 1, ...label, ...(activity && { activity }) };
}
