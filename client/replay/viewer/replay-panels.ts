import type { Component } from 'svelte';
import type { GameEvent } from '#shared/engine/game/events.ts';
import type { Setting } from '#shared/engine/game/header.ts';
import type { Verdict } from '#shared/engine/game/verdict.ts';
import type { Account } from '#shared/engine/replay/account.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import type { Lazy } from '../../platform/browser/lazy.svelte.ts';
import type { Occasion, PlayerGame } from '../../ui/board/player-game.ts';
import type { SideLineAnalyser } from './analysis.svelte.ts';
import type { Session } from './open-session.ts';

export interface ReplayTableProps<I = SessionIndex, V = Verdict, A = Account> {
  readonly index: I;
  readonly verdict: V;
  readonly account: A;
  /** The table shows nothing after this event. */
  readonly seq: number;
  /** The events of the move on screen. */
  readonly events: readonly GameEvent[];
  /**
   * In a board's valley: the height that it may take, and how much more before it folds rows with a verdict, in pixels.
   * Left out on a small screen, where the table fills its container, under the generals' notebooks.
   */
  readonly valley?: { readonly room: number; readonly slack: number } | undefined;
  readonly onpick: ((seq: number) => void) | undefined;
}

export interface ReplayPanels {
  /** A table that is drawn in the board's valley. */
  readonly Table?: Component<ReplayTableProps>;
  /** That table as one player saw it, for a small screen. */
  readonly seatRounds?: () => Promise<{ readonly default: Component<{ play: PlayerGame; occasion: Occasion }> }>;
  /** Shows the pseudocode of the move on screen, and other facts that the board doesn't show. */
  readonly facts?: () => Promise<{ readonly default: Component<{ index: SessionIndex; seq: number }> }>;
  /** Undefined if a reader can make no moves in such a game. */
  readonly analyser?: (setting: Setting) => Lazy<SideLineAnalyser> | undefined;
  /** Plays live from the moment on screen, or retries an own log's mistakes. `id` is null outside the library. */
  readonly PlayLive?: Component<{ session: Session; id: string | null }>;
}
