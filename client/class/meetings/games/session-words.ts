import { splitInstanceId } from '#shared/engine/judge/instances.ts';
import type { DashboardView, PlayedGame } from '#shared/wire/class-view.ts';
import { m } from '#messages';
import { formatCode } from '#client/platform/net/credentials.ts';
import { classGameTitle } from '#client/replay/library/class-game-title.ts';

export function occasionWords({ meeting = 1, assignment }: PlayedGame): string {
  return assignment === undefined ? m.term_meeting({ meeting }) : m.term_homework({ number: assignment });
}

/** The title of the class's game, or of the fort, with this id. */
export function playedGameTitle({ played }: Pick<DashboardView, 'played'>, id: string): string {
  const { game: session, instance } = splitInstanceId(id);
  const game = played.findLast((one) => one.session === session);
  return game === undefined ? m.discuss_game_deleted() : classGameTitle(game, instance);
}

/** A game's title, with what tells it from the rest of the term's: its meeting and section, or its attempt's room. */
export function gameWords(game: PlayedGame): string {
  const title = classGameTitle(game);
  const attempt = m.room_title({ code: formatCode(game.room) });
  const parts =
    game.assignment === undefined ? [occasionWords(game), game.section, title] : [title, game.section, attempt];
  return parts.filter(Boolean).join(' · ');
}
