/** A player's game with two-phase commit's types, and the fold of a player's log. */
import type { PlayerCommand } from '../../shared/two-phase-commit/events.ts';
import { newView, viewEvent, type PlayerView } from '../../shared/two-phase-commit/view.ts';
import type { Submission as AnySubmission } from '../seat/submission.svelte.ts';
import type * as Any from '../play/player-game.ts';

export type PlayerGame = Any.PlayerGame<PlayerView, PlayerCommand>;
export type Submission = AnySubmission<PlayerView, PlayerCommand>;

export default { newView, viewEvent } as unknown as Any.PlayerFold;
