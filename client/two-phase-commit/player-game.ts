/** A player's game with two-phase commit's types. */
import type { PlayerCommand } from '../../shared/two-phase-commit/events.ts';
import type { PlayerView } from '../../shared/two-phase-commit/view.ts';
import type { Submission as AnySubmission } from '../seat/submission.svelte.ts';
import type * as Any from '../play/player-game.ts';

export type PlayerGame = Any.PlayerGame<PlayerView, PlayerCommand>;
export type Submission = AnySubmission<PlayerView, PlayerCommand>;
