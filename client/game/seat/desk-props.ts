import type { Move } from '../../../shared/engine/game/commands.ts';
import type { PlayerView } from '../../../shared/engine/game/view.ts';
import type { LessonForPlayers } from '../../../shared/learning/lessons/for-players.ts';
import type { Warning } from '../../../shared/wire/class-view.ts';
import type { Past, PlayerGame, SendCommand } from '../../ui/board/player-game.ts';
import type { RoomModel } from '../model/room-model.svelte.ts';

/** What a protocol's desk is given. The page around it provides the cast, with the players' names. */
export interface DeskProps<View extends PlayerView = PlayerView, Command extends Move = Move> {
  play: PlayerGame<View, Command>;
  act: SendCommand<Command>;
  /** Game time. */
  now: () => number;
  connected: boolean;
  /** No move can be made now. */
  paused: boolean;
  /** Set in a replay, which makes the desk read-only. */
  past?: Past | null;
  /** The instructor is looking at this seat. It shows what its player sees, but takes no moves. */
  isMirror?: boolean;
  /** The objection that the mirrored player is looking at. */
  warning?: Warning | undefined;
  lesson?: LessonForPlayers | null;
  /** Left out in a replay. */
  room?: RoomModel | null;
  /** Calls dawn. `done`: the player has no move left to make. Given only if no other player has to agree. */
  ondawn?: ((done: boolean) => void) | null;
}
