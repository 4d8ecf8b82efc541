/** A player's game with Paxos's types, and the fold of a player's log. */
import type { PlayerCommand } from '../../shared/paxos/play/commands.ts';
import { newView, viewEvent, type PlayerView } from '../../shared/paxos/play/view.ts';
import type { Submission as AnySubmission } from '../letters/submission.svelte.ts';
import type * as Any from '../play/player-game.ts';
import type { InLetter as AnyInLetter } from '../table/inbox.ts';
import type { Letter } from '../../shared/paxos/letters.ts';

export type PlayerGame = Any.PlayerGame<PlayerView, PlayerCommand>;
export type SendCommand = Any.SendCommand<PlayerCommand>;
export type InLetter = AnyInLetter<Letter>;
export type Submission = AnySubmission<PlayerView, PlayerCommand>;

export default { newView, viewEvent } as unknown as Any.PlayerFold;
