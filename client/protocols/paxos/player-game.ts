import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { MoveSubmitter } from '../../game/seat/submission.svelte.ts';
import type * as Any from '../../ui/board/player-game.ts';

export type PlayerGame = Any.PlayerGame<PlayerView, PlayerCommand>;
export type PaxosSubmitter = MoveSubmitter<PlayerView, PlayerCommand>;
