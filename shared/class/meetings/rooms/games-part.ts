/** The list of a class's games, and their deletion. `whole/play-part.ts` adds each game, since it may belong to homework. */
import { done } from '../../base/decision.ts';
import { findClassGame } from './games.ts';
import type { MeetingsPart } from '../types.ts';
import type { GamesDeclaration } from './types.ts';

/** How many games stay in the list after their retention period has ended and they are deleted. */
const LISTED_GONE = 100;

export const gamesPart: MeetingsPart<GamesDeclaration> = {
  state: { played: [], expired: new Map(), keepDays: null },
  commands: { keep: ({ keepDays }, { days }) => (keepDays === days ? done() : done({ type: 'kept', days })) },
  internalCommands: {
    erase(state, { session, due }) {
      if (findClassGame(state, session) === null) return done();
      return done(due ? { type: 'erased', session, due } : { type: 'erased', session });
    },
  },
  events: {
    kept: (_, { days }) => ({ keepDays: days }),
    erased(state, event) {
      const index = state.played.findIndex(({ session }) => session === event.session);
      const game = state.played[index];
      if (game === undefined) return {};
      if (event.due) return { played: state.played.with(index, { ...game, gone: true }) };
      // A game that is deleted by hand vanishes from the list.
      return { played: state.played.toSpliced(index, 1) };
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
  },
};
