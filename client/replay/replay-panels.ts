/** The components that a protocol may add to the replay. */
import type { Component } from 'svelte';
import type { Verdict } from '../../shared/game/verdict.ts';
import type { SessionIndex } from '../../shared/replay/session-index.ts';
import type { FullSession, Session } from './open-session.ts';
import type { Playhead } from './playhead.svelte.ts';
import type { Scale } from './scale.ts';
import type { Viewpoint } from './track.ts';

export interface ReplayPanels {
  /** What holds at this moment that the board doesn't show. */
  readonly Facts?: Component<{ index: SessionIndex; seq: number }>;
  /** Below the diagram, on the same time axis. `place` is the cursor's drawn time. */
  readonly Bars?: Component<{ index: SessionIndex; scale: Scale; place: number }>;
  /** Offers to play on from this moment, or to correct a mistake. `id` is null unless the session is in the library. */
  readonly TryAgain?: Component<{ session: Session; id: string | null; seq: number; as: Viewpoint }>;
  /** Replaces `VerdictPanel`, to explain the verdict too. */
  readonly Why?: Component<{ session: FullSession; verdict: Verdict; head: Playhead }>;
  /** Compares a forked game with its parent. */
  readonly BesideParent?: Component<{ session: FullSession }>;
}
