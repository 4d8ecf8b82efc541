/** The components that a protocol may add to the replay. */
import type { Component } from 'svelte';
import type { Seat } from '../../../shared/engine/game/seats.ts';
import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
import type { FullSession, Session } from './open-session.ts';
import type { Viewpoint } from './track.ts';

export interface ReplayPanels {
  /** What holds at this moment that the board doesn't show. `led`: it must reveal no later event. */
  readonly Facts?: Component<{ index: SessionIndex; seq: number; led: boolean }>;
  /** Offers to play on from this moment, or to correct a mistake. `id` is null unless the session is in the library. */
  readonly TryAgain?: Component<{ session: Session; id: string | null; seq: number; as: Viewpoint }>;
  /** A button that takes a seat after the event `seq`, in a new game with bots. */
  readonly PlayOn?: Component<{ session: FullSession; seq: number; seat: Seat | null }>;
  /** Compares a forked game with its parent. */
  readonly BesideParent?: Component<{ session: FullSession }>;
}
