/** The properties of a protocol's table. */
import type { Seat } from '../../shared/game/seats.ts';
import type { Move } from '../../shared/game/commands.ts';
import type { PlayerView } from '../../shared/game/view.ts';
import type { LessonForPlayers } from '../../shared/lessons/for-players.ts';
import type { Past, PlayerGame, SendCommand } from '../play/player-game.ts';
import type { RoomModel } from '../play/room-model.svelte.ts';

/** A player's table: the valley, one card, and drawers at the bottom. */
export interface TableProps<View extends PlayerView = PlayerView, Command extends Move = Move> {
  play: PlayerGame<View, Command>;
  act: SendCommand<Command>;
  /** Game time. */
  now: () => number;
  connected: boolean;
  paused: boolean;
  /** The names of the other players. */
  names?: ReadonlyMap<Seat, string>;
  /** Set in a replay, which makes the table read-only. */
  past?: Past | null;
  lesson?: LessonForPlayers | null;
  /** Left out in a replay. */
  room?: RoomModel | null;
  /** Calls dawn. `done`: the player has no move left to make. Given only if no other player has to agree. */
  ondawn?: ((done: boolean) => void) | null;
}
