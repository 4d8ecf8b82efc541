/** The components that a protocol may add to the replay. */
import type { Component } from 'svelte';
import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
import type { Setting } from '../../../shared/engine/game/header.ts';
import type { Lazy } from '../../platform/browser/lazy.svelte.ts';
import type { Analyser } from './analysis.svelte.ts';
import type { Session } from './open-session.ts';

export interface ReplayPanels {
  /** What holds at this moment that the board doesn't show. `led`: it must reveal no later event. */
  readonly Facts?: Component<{ index: SessionIndex; seq: number; led: boolean }>;
  /** Undefined if a reader can make no moves in such a game. */
  readonly analyser?: (setting: Setting) => Lazy<Analyser> | undefined;
  /** Plays live from the moment on screen, or retries an own log's mistakes. `id` is null outside the library. */
  readonly PlayLive?: Component<{ session: Session; id: string | null }>;
}
