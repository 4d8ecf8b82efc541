/** The list of a class's games, and their deletion. `whole/play-part.ts` adds each game, since it may belong to homework. */
import { withEntry } from '../../base/collections.ts';
import { done } from '../../base/decision.ts';
import { dropMomentsOf } from '../discussion/debrief-steps.ts';
import { findClassGame } from './games.ts';
import type { MeetingsPart } from '../types.ts';
import type { GamesDeclaration } from './types.ts';

/** How many games stay in the list after their retention period has ended and they are deleted. */
const LISTED_GONE = 100;

export const gamesPart: MeetingsPart<GamesDeclaration> = {
  state: { games: [], expired: new Map(), keepDays: null },
  commands: { keep: ({ keepDays }, { days }) => (keepDays === days ? done() : done({ type: 'kept', days })) },
  internalCommands: {
    erase(state, { session, due }) {
      if (findClassGame(state, session) === null) return done();
      return done({ type: 'erased', session, ...(due && { due }) }, ...dropMomentsOf(state, [session]));
    },
  },
  events: {
    kept: (_, { days }) => ({ keepDays: days }),
    'game-judged': ({ results }, { session, result }) => ({ results: withEntry(results, session, result) }),
    erased(state, event) {
      const index = state.games.findIndex(({ session }) => session === event.session);
      const game = state.games[index];
      if (game === undefined) return {};
      if (event.due) return { games: state.games.with(index, { ...game, gone: true }) };
      // A game that is deleted by hand vanishes from the list.
      return { games: state.games.toSpliced(index, 1) };
    },
  },
  follows: {
    /** Drops old deleted games, as every dashboard is sent the list. An earlier release's games stay, as they decide its grades. */
    'meeting-ended'(state) {
      const gone = state.games.filter(({ session, gone }) => gone && state.gradebook.games.has(session));
      const old = new Map(gone.slice(0, -LISTED_GONE).map(({ session, room }) => [session, room]));
      if (old.size === 0) return { results: undefined };
      const games = state.games.filter(({ session }) => !old.has(session));
      return { games, expired: new Map([...state.expired, ...old]), results: undefined };
    },
  },
};
