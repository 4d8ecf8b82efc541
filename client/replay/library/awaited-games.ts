/** Remembers the game that a player is in, so that its record can be fetched later if they leave before it ends. */
import { forget, keysUnder, recall, remember } from '../../platform/browser/storage.ts';
import type { Source } from './session-summary.ts';

export interface AwaitedGame extends Source {
  readonly session: string;
  /** The player saw it end, but may have left before it was stored. */
  readonly isOver?: boolean;
}

const PREFIX = 'awaited/';
const AWAITED_MS = 14 * 24 * 60 * 60 * 1000;
const MOST = 12;

export function awaitGame(game: AwaitedGame): void {
  remember(PREFIX + game.session, JSON.stringify(game));
  for (const { session } of awaitedGames().slice(MOST)) stopAwaiting(session);
}

export const stopAwaiting = (session: string): void => forget(PREFIX + session);

/** Newest first. Old and damaged entries are deleted. */
export function awaitedGames(): readonly AwaitedGame[] {
  return keysUnder(PREFIX)
    .flatMap((key) => {
      const game = read(key);
      if (game !== null && Date.now() - game.savedAt < AWAITED_MS) return [game];
      forget(key);
      return [];
    })
    .sort((a, b) => b.savedAt - a.savedAt);
}

function read(key: string): AwaitedGame | null {
  try {
    return JSON.parse(recall(key) ?? '') as AwaitedGame;
  } catch {
    return null;
  }
}
