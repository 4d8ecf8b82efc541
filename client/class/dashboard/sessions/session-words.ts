import type { DeskView, PlayedGame } from '../../../../shared/wire/class-view.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { formatCode } from '../../../platform/net/credentials.ts';

/** The meeting or the homework in which a game was played. */
export function occasionWords({ meeting = 1, assignment }: PlayedGame): string {
  return assignment === undefined ? m.term_meeting({ meeting }) : m.term_homework({ number: assignment });
}

/** A room has its number only while it is open, and after that its code. */
export function gameWords(game: PlayedGame, { rooms }: Pick<DeskView, 'rooms'>): string {
  const number = rooms.indexOf(game.room) + 1;
  return m.keep_game({ occasion: occasionWords(game), room: number === 0 ? formatCode(game.room) : number });
}
