import type { MarchMove } from '../../../../shared/paxos/march/events.ts';
import type { MarchView } from '../../../../shared/paxos/march/view.ts';
import type { PlayerGame } from '../../../play/player-game.ts';
import type { Submission } from '../../../seat/submission.svelte.ts';

/** What each kind of desk is given. */
export interface AtDesk {
  play: PlayerGame<MarchView, MarchMove>;
  submission: Submission<MarchView, MarchMove>;
  /** The open fort. */
  fort: number;
  now: number;
}
