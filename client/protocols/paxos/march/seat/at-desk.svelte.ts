import type { MarchMove } from '../../../../../shared/protocols/paxos/march/events.ts';
import type { MarchView } from '../../../../../shared/protocols/paxos/march/view.ts';
import type { PlayerGame } from '../../../../ui/board/player-game.ts';
import type { Submission } from '../../../../game/seat/submission.svelte.ts';

/** What the parts of a seat on the march share. */
export class AtDesk {
  readonly play: PlayerGame<MarchView, MarchMove>;
  readonly submission: Submission<MarchView, MarchMove>;
  /** The open fort. */
  fort: number;
  /** The whole screen depends on it, so between events it advances in whole seconds. */
  readonly now: number;

  constructor(play: AtDesk['play'], submission: AtDesk['submission'], clock: { readonly now: number }, fort: number) {
    this.play = play;
    this.submission = submission;
    this.fort = $state(fort);
    this.now = $derived(Math.max(play.view.at, clock.now - (clock.now % 1000)));
  }
}
