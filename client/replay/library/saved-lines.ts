/** The side lines that this browser has saved for each game, packed as in an address. They are kept apart from the games. */
import { recall, remember } from '../../platform/browser/storage.ts';

const KEY = 'side-lines';

const saved = (): URLSearchParams => new URLSearchParams(recall(KEY) ?? '');

export const savedLines = (game: string): string => saved().get(game) ?? '';

export function saveLines(game: string, packed: string): void {
  const games = [...saved()].filter(([one]) => one !== game);
  if (packed !== '') games.push([game, packed]);
  remember(KEY, new URLSearchParams(games).toString());
}

/** `isDeleted` is given the id in each game's header, which its key has before the number of armies. */
export function forgetLines(isDeleted: (id: string) => boolean): void {
  for (const game of saved().keys()) if (isDeleted(game.replace(/ \d+$/, ''))) saveLines(game, '');
}
