/** The games of a class, from their start through their marking to their deletion. */
import { withEntry, withoutEntry } from '../collections.ts';
import type { ClassEvent, MarkingEvent } from '../model/events.ts';
import { scopeKey, type Scope } from '../model/evidence.ts';
import type { Attempt } from '../model/homework.ts';
import type { Marking } from '../model/marks.ts';
import type { ClassState, Played } from '../model/state.ts';
import { gamesIn } from '../steps/traits.ts';
import { playActivity } from './turnout.ts';

/** How many of the games that retention has deleted stay listed. */
const LISTED_GONE = 100;

type GameEvent = Extract<ClassEvent, { type: 'played' | 'scored' | 'erased' }>;

export function evolveGames(state: ClassState, event: GameEvent): ClassState {
  switch (event.type) {
    case 'played': {
      const { room, session, at = null, lesson = null } = event;
      const assignment = state.attempts.get(room)?.assignment;
      const of = assignment === undefined ? placeInMeeting(state, room) : { assignment };
      const game: Played = { round: state.round, room, session, at, lesson, gone: false, ...of };
      const marking = withGameToMark(state.marking, session, event.scope);
      return { ...state, marking, played: state.played.concat(game), attempts: withAttempt(state, room, { session }) };
    }
    case 'scored': {
      const { room, result } = event;
      return { ...state, attempts: withAttempt(state, room, { result }), unscored: withoutEntry(state.unscored, room) };
    }
    case 'erased': {
      const index = state.played.findIndex(({ session }) => session === event.session);
      const game = state.played[index];
      if (game === undefined) return state;
      if (event.due) return { ...state, played: state.played.with(index, { ...game, gone: true }) };
      // A game that is deleted by hand vanishes from the list, and takes its attempt and result with it.
      const { room, session } = game;
      const played = state.played.toSpliced(index, 1);
      if (state.attempts.get(room)?.session !== session) return { ...state, played };
      return {
        ...state,
        played,
        attempts: withoutEntry(state.attempts, room),
        members: withoutEntry(state.members, room),
      };
    }
  }
}

/** Rooms close with their meeting, so a game keeps what it was called at the time. */
function placeInMeeting({ rooms, missions, battles, plan }: ClassState, room: string): Partial<Played> {
  if (!rooms.includes(room)) return {};
  const mission = gamesIn(plan) === 'nights' ? missions.get(room) : undefined;
  const battle = gamesIn(plan) === 'battles' ? battles?.get(room) : undefined;
  const activity = playActivity(plan);
  return {
    roomNumber: rooms.indexOf(room) + 1,
    ...(mission && { night: mission.number }),
    ...(battle && { battle: battle.number }),
    ...(activity && { activity }),
  };
}

/** Every dashboard is sent the list of games, so it must not grow all term. An earlier release's games decide its grades. */
export function withoutExpired(state: ClassState): ClassState {
  const gone = state.played.filter(({ session, gone }) => gone && state.marking.games.has(session));
  const old = new Map(gone.slice(0, -LISTED_GONE).map(({ session, room }) => [session, room]));
  if (old.size === 0) return state;
  const played = state.played.filter(({ session }) => !old.has(session));
  return { ...state, played, expired: new Map([...state.expired, ...old]) };
}

function withAttempt({ attempts }: ClassState, room: string, change: Partial<Attempt>): ClassState['attempts'] {
  const attempt = attempts.get(room);
  return attempt === undefined ? attempts : withEntry(attempts, room, { ...attempt, ...change });
}

/** Finds a game of this class by session id. Null if it is unknown or deleted. */
export function findGame({ played }: ClassState, session: string): Played | null {
  return played.find((one) => one.session === session && !one.gone) ?? null;
}

export function evolveMarking(marking: Marking, event: MarkingEvent): Marking {
  if (event.type === 'graded-by') return { ...marking, gradeBy: event.mark };
  if (event.type === 'column-counted') {
    const others = marking.leftOut.filter((column) => column !== event.column);
    return { ...marking, leftOut: event.on ? others : [...others, event.column], changes: marking.changes + 1 };
  }
  if (event.type === 'upload-set') {
    const byId = new Map([...(marking.uploads ?? []), event.upload].map((one) => [one.id, one]));
    return { ...marking, uploads: [...byId.values()], changes: marking.changes + 1 };
  }
  const game = marking.games.get(event.session);
  return game ? { ...marking, games: withEntry(marking.games, event.session, { ...game, marked: true }) } : marking;
}

export function withGameToMark(marking: Marking, session: string, scope: Scope | undefined): Marking {
  return scope ? { ...marking, games: withEntry(marking.games, session, { scope, marked: false }) } : marking;
}

/** What a game that begins in this room counts towards. */
export function scopeOfRoom({ attempts, meeting }: ClassState, room: string): Scope {
  const assignment = attempts.get(room)?.assignment;
  return assignment === undefined ? { meeting } : { assignment };
}

/** Whether an earlier release has graded games of this scope. Its rule then continues to give the scope's grade. */
export function hasLegacyGrades({ played, marking, term }: ClassState, scope: Scope): boolean {
  if ('meeting' in scope && (scope.meeting > 1 || term.legacyGrades !== null)) return scope.meeting === 1;
  const wanted = 'assignment' in scope ? scope.assignment : undefined;
  return played.some(({ session, assignment }) => assignment === wanted && !marking.games.has(session));
}

/** The grades that an earlier release gave for the first meeting still depend on its games. */
export function hasUnstoredGrades(state: ClassState): boolean {
  return state.term.legacyGrades === null && hasLegacyGrades(state, { meeting: 1 });
}

/** The games of an earlier release belong to the first meeting. */
export function scopeOfGame({ games }: Marking, { session, assignment }: Played): Scope {
  return games.get(session)?.scope ?? (assignment === undefined ? { meeting: 1 } : { assignment });
}

/** The games of a scope that are still stored. */
export function sessionsIn({ played, marking }: ClassState, scope: Scope): readonly string[] {
  const key = scopeKey(scope);
  return played.flatMap((game) => (scopeKey(scopeOfGame(marking, game)) === key && !game.gone ? [game.session] : []));
}

export function hasSittingBegun(state: ClassState): boolean {
  return state.plan.since !== null || sessionsIn(state, { meeting: state.meeting }).length > 0;
}
