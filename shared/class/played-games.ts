/** The games of a class, from their start to their deletion. */
import type { Attempt } from './assignments.ts';
import type { ClassEvent } from './events.ts';
import { withGameToMark } from './marking.ts';
import { withEntry, withoutEntry } from './persistent-map.ts';
import type { ClassState, Played } from './state.ts';

/** How many of the games that retention has deleted stay listed. */
const LISTED_GONE = 100;

type GameEvent = Extract<ClassEvent, { type: 'played' | 'scored' | 'erased' }>;

export function evolveGames(state: ClassState, event: GameEvent): ClassState {
  switch (event.type) {
    case 'played': {
      const { room, session, at = null, lesson = null } = event;
      const assignment = state.attempts.get(room)?.assignment;
      const of = assignment === undefined ? {} : { assignment };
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
