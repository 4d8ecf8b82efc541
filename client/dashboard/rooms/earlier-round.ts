/** Which round a game belongs to. */
import type { DeskView } from '../../../shared/wire/class-view.ts';

/** True if a later round has started since this game. The room's next game has not begun yet. */
export function ofEarlierRound({ played, round }: DeskView, session: string | null): boolean {
  return played.some((one) => one.session === session && one.round < round);
}
