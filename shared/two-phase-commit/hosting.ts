/** Two-phase commit in a room: the moves that clients may send, and the bots. */
import type { Hosting } from '../room/hosting.ts';
import type { GameEvent, PlayerCommand } from './events.ts';
import { nextMove, patienceIn } from './help.ts';
import type { GameState } from './moves.ts';
import { MOVE } from './schemas.ts';
import type { PlayerView } from './view.ts';
import { dealNight, missionIn } from './missions.ts';

/** People read and think before they answer, so bots wait at least this long for them, in milliseconds of game time. */
const PATIENCE_WITH_PEOPLE = 45_000;

export const hosting: Hosting<{ move: PlayerCommand; event: GameEvent; view: PlayerView; state: GameState }> = {
  move: MOVE,
  dealNight,
  forGame: (state) => ({
    ...missionIn(state),
    newBot(view, { settings, people, soloView }) {
      const patience = patienceIn(settings.valley, settings.pace);
      const least = (): number => (people().length > 1 || soloView() !== null ? PATIENCE_WITH_PEOPLE : 0);
      return { hasTimeouts: true, next: (now) => nextMove(view, now, Math.max(patience, least())) };
    },
  }),
};
