import type { PlayedGame } from '../../../shared/wire/class-view.ts';
import { m } from '../../i18n/generated/messages.js';
import { formatCode } from '../../net/credentials.ts';

export function gameWords({ round, room }: PlayedGame): string {
  return m.keep_game({ round, room: formatCode(room) });
}

export function gamesWords(games: readonly PlayedGame[]): string {
  return games.map(gameWords).join(m.list_comma());
}

export function violationsWords(count: number): string {
  if (count === 0) return m.keep_violations_none();
  return m.keep_violations({ count });
}
