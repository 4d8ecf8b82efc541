import type { GameTitleFields } from '#shared/class/meetings/rooms/types.ts';
import { m } from '#messages';

/** What a class's game is called on every screen, such as "Room 2, battle 3". With `fort`, one fort of a night. */
export function classGameTitle(game: GameTitleFields, fort: number | null = null): string {
  if (fort !== null) return m.game_title_fort({ game: classGameTitle(game), number: fort });
  const { assignment, roomNumber, battle, night, gameNumber } = game;
  if (assignment !== undefined) return m.term_homework({ number: assignment });
  const room = roomNumber === undefined ? m.game_title_closed_room() : m.board_room({ number: roomNumber });
  if (battle !== undefined) return m.game_title_battle({ room, number: battle });
  if (night !== undefined) return m.game_title_night({ room, number: night });
  return gameNumber === undefined ? room : m.game_title_game({ room, number: gameNumber });
}
