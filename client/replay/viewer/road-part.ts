/**
 * What a game of many instances supplies to the pages that replay or watch it. They show its road, and each fort as an
 * ordinary game of the protocol that the fort's header names. Forts are numbered from 1.
 */
import type { Component, Snippet } from 'svelte';
import type { PlayerHeader, Setting } from '#shared/engine/game/header.ts';
import type { SessionRecord } from '#shared/engine/game/record.ts';
import type { Referee } from '#shared/engine/game/state.ts';
import type { PlayerLog } from '#shared/engine/replay/perspective.ts';
import type { GameSummary } from './summary.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';

export interface RoadPart {
  names(night: Setting): readonly string[];
  /** A player's or a watcher's header for one fort. */
  headerOf(night: PlayerHeader, fort: number): PlayerHeader;
  /** The fort of an event in the record or a player's log. `all` if every fort's game has the event, and null if none has. */
  fortOf(event: { readonly type: string }): number | 'all' | null;
  /** The first fort where agreement broke, or else the one that the army is waiting for, or the last one once all have fallen. */
  fortToWatch(referee: Referee): number;
  /** Dawn's film and result. They are given the story that the protocol's `replay` tells. */
  readonly Film: Component<{ summary: GameSummary; since: number; onend: () => void }>;
  readonly Ending: Component<{
    summary: GameSummary;
    onopen?: ((fort: number) => void) | undefined;
    isLast?: boolean;
    children?: Snippet;
  }>;
  readonly Result: Component<{
    night: { readonly record: SessionRecord; readonly index: SessionIndex };
    onopen?: ((fort: number) => void) | undefined;
  }>;
  /** How a night ended, as far as one player knew. */
  readonly Known: Component<{ log: PlayerLog; onopen: (fort: number) => void }>;
  /** The referee changes in place, so it is read through a reactive function. */
  readonly Live: Component<{
    header: PlayerHeader;
    referee: () => Referee;
    selected: number;
    onselect: (fort: number) => void;
  }>;
}

export function fortEventsIn<Event extends { readonly type: string }>(
  road: RoadPart,
  events: readonly Event[],
  fort: number,
): readonly Event[] {
  return events.filter((event) => [fort, 'all'].includes(road.fortOf(event) ?? 0));
}
