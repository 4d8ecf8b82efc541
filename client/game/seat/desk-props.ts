import type { Snippet } from 'svelte';
import type { Move } from '#shared/engine/game/commands.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RuleId, Severity } from '#shared/engine/game/verdict.ts';
import type { PlayerView } from '#shared/engine/game/view.ts';
import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
import type { ScreenReport } from '#shared/wire/class-view.ts';
import type { ReplayedDesk, PlayerGame, SendCommand } from '../../ui/board/player-game.ts';
import type { WrongMove } from '../../ui/words/wrong-move.ts';
import type { RoomModel } from '../model/room-model.svelte.ts';

/** What the referee would find in a move before it is made. */
export interface MoveWarning {
  readonly rule: RuleId;
  readonly severity: Severity;
  /** False if the finding depends on something that the player can't know. */
  readonly certain: boolean;
  /** The move is correct, only unusual. It is sent at once, and the hint follows. */
  readonly passes?: boolean;
  /** The suffix of the `remark_…` message, whose parameters are `facts`. */
  readonly sentence: string;
  readonly facts: Readonly<Record<string, string | number>>;
  /** Names the part of the move that is meant, if it has several. */
  readonly part?: string | undefined;
}

/** A seat at which the player makes a move that is judged on the page: one of a finished game's again, or one of a try-out's. */
export interface MoveRetry<Command extends Move = Move> extends ReplayedDesk {
  /** The mistake and a right move. The desk offers both kinds of move. */
  readonly moves: readonly Command[];
  /** Why a move would be stopped. */
  readonly hintsOn: (command: Command) => readonly MoveWarning[];
  /** The steps of help, after which `show` makes the right move. */
  readonly help?: { readonly steps: readonly string[]; readonly show: () => void };
  /** Given if doing nothing is one of the answers. */
  readonly wait?: () => void;
  /** The outcome of the last attempt. It replaces the desk's prompt. */
  readonly words: string;
  readonly top: Snippet;
  /** Takes the place of the stamps once the move has been put right. */
  readonly next: Snippet | null;
}

/** What a protocol's try-out is given. `top` goes above the board, and `next` follows the last move. */
export interface TryOutProps {
  seat: Seat;
  top: Snippet;
  next: Snippet;
}

/** What a protocol's desk is given. The page around it provides the cast, with the players' names. */
export interface DeskProps<View extends PlayerView = PlayerView, Command extends Move = Move> {
  play: PlayerGame<View, Command>;
  act: SendCommand<Command>;
  /** Game time. */
  now: () => number;
  connected: boolean;
  paused: boolean;
  /** Set in a replay, which makes the desk read-only. */
  past?: ReplayedDesk | null;
  retry?: MoveRetry<Command>;
  /** The instructor is looking at this seat. It shows what its player sees, but takes no moves. */
  isMirror?: boolean;
  /** The warning or hint that the mirrored player is looking at. */
  reported?: ScreenReport | undefined;
  /** A wrong move of the mirrored player, which a desk with a table marks for the instructor. */
  marked?: WrongMove | undefined;
  lesson?: LessonForPlayers | null;
  /** Left out in a replay. */
  room?: RoomModel | null;
  /** Calls dawn. `done`: the player has no move left to make. Given only if no other player has to agree. */
  ondawn?: ((done: boolean) => void) | null;
}
