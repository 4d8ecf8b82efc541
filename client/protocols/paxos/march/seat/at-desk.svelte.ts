import type { MarchMove } from '#shared/protocols/paxos/march/events.ts';
import type { MarchView } from '#shared/protocols/paxos/march/view.ts';
import type { PlayerGame } from '#client/ui/board/player-game.ts';
import type { MoveSubmitter } from '#client/game/seat/submission.svelte.ts';
import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
import { nextFort } from './reading.ts';

/** The state that the components of a seat on the march share. */
export class MarchDeskState {
  readonly play: PlayerGame<MarchView, MarchMove>;
  readonly submission: MoveSubmitter<MarchView, MarchMove>;
  fort: number;
  /** The game time. The whole screen depends on it, so between events it advances in whole seconds. */
  readonly now: number;

  constructor(play: MarchDeskState['play'], submission: MarchDeskState['submission'], now: () => number) {
    const clock = new PolledValue(() => 1000 * Math.floor(now() / 1000));
    this.play = play;
    this.submission = submission;
    this.fort = $state(nextFort(play.view, now()));
    this.now = $derived(Math.max(play.view.at, clock.now));
  }
}
