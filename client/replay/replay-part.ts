/** What a protocol supplies to the replay. Each call that returns words reads the current language. */
import type { Component } from 'svelte';
import type { SessionRecord } from '../../shared/game/record.ts';
import type { PlayerEvent } from '../../shared/game/redact.ts';
import type { Seat } from '../../shared/game/seats.ts';
import type { Verdict } from '../../shared/game/verdict.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import type { SessionIndex } from '../../shared/replay/session-index.ts';
import type { Reader, Story } from './story.ts';
import type { Cast, Face } from '../words/protocol-words.ts';
import type { FullSession, Session } from './open-session.ts';
import type { Playhead } from './playhead.svelte.ts';
import type { Scale } from './scale.ts';
import type { Battle } from '../board/battle.ts';
import type { Viewpoint } from './track.ts';

/** A turning point of a game. It reveals no later event. */
export interface Stop {
  readonly seq: number;
  /** Marks the points that decided the game. */
  readonly icon?: 'diamond' | 'eye' | 'warn' | undefined;
  readonly words: (cast: Cast) => string;
  /** Why it matters. */
  readonly reason?: (cast: Cast) => string | null;
}

/** What the board shows under a seat's name: its notebook, or how far its round has come. */
export interface Standing extends Face {
  /** `chosen`: the detail is one number's majority. `conflict`: so is another value. `blank`: nothing is written. */
  readonly look?: 'chosen' | 'conflict' | 'blank' | undefined;
  /** `known`: the seat has proof. `fault`: the notebook isn't what the seat's letters bind it to. */
  readonly note?: { readonly words: string; readonly look?: 'known' | 'fault' } | undefined;
}

type Lazy<Props extends Record<string, unknown>> = () => Promise<{ readonly default: Component<Props> }>;

export interface ReplayPart {
  /** The protocol's other members get the index that this returns. */
  index(record: SessionRecord): SessionIndex;

  /** The game's few turning points, in order. */
  stops(index: SessionIndex, verdict: Verdict): readonly Stop[];
  takeaways(index: SessionIndex, verdict: Verdict): readonly string[];
  /** Looks up a seat's standing after an event. Null if the game has no notebooks. */
  standings(index: SessionIndex): (seat: Seat, seq: number) => Standing | null;
  /** Null if the game stopped before a battle. `index` is null for a viewer who may not have the record. */
  battle(verdict: Verdict, index: SessionIndex | null): Battle | null;
  /** What dawn shows and says. Without `index`, it is told from the verdict alone. */
  story(verdict: Verdict, index: SessionIndex | null, reader: Reader): Story;

  /** What a player has learned, each with the number of events in its log by then. */
  learned?(log: PlayerLog): Iterable<readonly [value: string, count: number]>;
  /** Describes an event that occurs only in a player's log. Null for any other event. */
  ownWords?(event: PlayerEvent): string | null;

  /** What holds at this moment that the board doesn't show. */
  readonly Facts?: Component<{ index: SessionIndex; seq: number }>;
  /** Below the diagram, on the same time axis. `place` is the cursor's drawn time. */
  readonly Bars?: Component<{ index: SessionIndex; scale: Scale; place: number }>;
  /** Offers to play on from this moment, or to correct a mistake. `id` is null unless the session is in the library. */
  readonly TryAgain?: Component<{ session: Session; id: string | null; seq: number; as: Viewpoint }>;
  /** The verdict, and whatever explains it. */
  readonly why: Lazy<{ session: FullSession; verdict: Verdict; head: Playhead }>;
  /** Compares a forked game with its parent. */
  readonly besideParent?: Lazy<{ session: FullSession }>;
}
