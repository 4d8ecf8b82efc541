/**
 * A replay's address names a game that only this browser has, and people send it to friends all the same. So its fragment
 * also carries a copy, as a permanent link would: `#copy-GAME.LINE`, where `LINE` is the side line on screen.
 */
import { HAS_SERVER, withBase } from './base.ts';

export const COPY = 'copy-';

/** Opens the address's copy on the board. Returns false if it has none. */
export function openGameCopy(): boolean {
  const [, game, line] = /^#copy-([\w-]+)(?:\.([\w-]+))?/.exec(location.hash) ?? [];
  if (game === undefined) return false;
  const query = new URLSearchParams(location.search);
  for (const name of ['replay', 'fort', 'tour', 'line']) query.delete(name);
  if (line !== undefined) query.set('line', '1');
  const fragment = line === undefined ? game : `${game}~${line}`;
  // A static site's page is a folder, and not every host redirects to it.
  location.replace(`${withBase(HAS_SERVER ? '/board' : '/board/')}?${query.toString()}#${fragment}`);
  return true;
}
