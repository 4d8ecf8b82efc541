import type { Seat } from '#shared/engine/game/seats.ts';
import type * as Engine from '#shared/engine/game/state.ts';
import type { Referee } from '../referee.ts';
import type { GameHeader } from './header.ts';
import type { Scene, SceneStep } from './scene/scene.ts';
import type { PlayerView } from './view.ts';

export interface GameState extends Engine.GameState {
  readonly header: GameHeader;
  readonly referee: Referee;
  readonly scene: SceneState | null;
  /** The highest number that each player has written or read. */
  readonly known: Map<Seat, number>;
  /** In a night or a battle: the ids of the requests that have been answered, with or without a reply. */
  readonly answered: Set<string>;
  /** In a battle: the game time at which the last army got its order. */
  decidedAt?: number;
  /** Forbids captures and raids. The host sets it from its clients' versions, which the log doesn't record. */
  isLossless?: boolean;
}

export interface SceneState extends Engine.SceneState {
  readonly scene: Scene;
  readonly views: ReadonlyMap<Seat, PlayerView>;
  step: SceneStep | null;
}
