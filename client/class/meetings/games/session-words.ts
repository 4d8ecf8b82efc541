import type { DashboardView, PlayedGame } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { formatCode } from '#client/platform/net/credentials.ts';

export function occasionWords({ meeting = 1, assignment }: PlayedGame): string {
  return assignment === undefined ? m.term_meeting({ meeting }) : m.term_homework({ number: assignment });
}

/** A game's label. It names the room by the number it had then, or by its code if it is a homework room. */
export function gameWords(game: PlayedGame, { rooms }: Pick<DashboardView, 'rooms'>): string {
  const number = game.roomNumber ?? rooms.indexOf(game.room) + 1;
  const occasion = [occasionWords(game), game.section].filter(Boolean).join(' · ');
  return withRound(game, m.keep_game({ occasion, room: number === 0 ? formatCode(game.room) : number }));
}

/** A label short enough for a phone's header, such as "Room 1, battle 2". */
export function shortGameWords(game: PlayedGame, { rooms }: Pick<DashboardView, 'rooms'>): string {
  const number = game.roomNumber ?? rooms.indexOf(game.room) + 1;
  return withRound(game, number === 0 ? occasionWords(game) : m.board_room({ number }));
}

function withRound(game: PlayedGame, room: string): string {
  if (game.battle !== undefined) return m.discuss_battle({ room, battle: game.battle });
  return game.night === undefined ? room : m.keep_night({ room, night: game.night });
}
