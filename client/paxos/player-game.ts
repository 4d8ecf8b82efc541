/** A player's game with Paxos's types. */
import type { PlayerCommand } from '../../shared/paxos/play/commands.ts';
import type { PlayerView } from '../../shared/paxos/play/view.ts';
import type { Submission as AnySubmission } from '../seat/submission.svelte.ts';
import type * as Any from '../play/player-game.ts';

export type PlayerGame = Any.PlayerGame<PlayerView, PlayerCommand>;
export type Submission = AnySubmission<PlayerView, PlayerCommand>;
