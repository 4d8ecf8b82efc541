import type { DeskView, PlayedGame } from '../../../../shared/wire/class-view.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { formatCode } from '../../../platform/net/credentials.ts';

/** The meeting or the homework in which a game was played. */
export function occasionWords({ meeting = 1, assignment }: PlayedGame): string {
  return assignment === undefined ? m.term_meeting({ meeting }) : m.term_homework({ number: assignment });
}

/** A room goes by the number that it had. One for homework has only its code. */
export function gameWords(game: PlayedGame, { rooms }: Pick<DeskView, 'rooms'>): string {
  const number = game.roomNumber ?? rooms.indexOf(game.room) + 1;
  const occasion = [occasionWords(game), game.section].filter(Boolean).join(' · ');
  return withRound(game, m.keep_game({ occasion, room: number === 0 ? formatCode(game.room) : number }));
}

/** "Room 1, battle 2", which fits a phone's header. */
export function shortGameWords(game: PlayedGame, { rooms }: Pick<DeskView, 'rooms'>): string {
  const number = game.roomNumber ?? rooms.indexOf(game.room) + 1;
  return withRound(game, number === 0 ? occasionWords(game) : m.board_room({ number }));
}

function withRound(game: PlayedGame, room: string): string {
  if (game.battle !== undefined) return m.discuss_battle({ room, battle: game.battle });
  return game.night === undefined ? room : m.keep_night({ room, night: game.night });
}
