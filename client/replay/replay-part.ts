/** What a protocol supplies to the replay. Each call that returns words reads the current language. */
import type { Component, Snippet } from 'svelte';
import type { SessionRecord } from '../../shared/game/record.ts';
import type { PlayerEvent } from '../../shared/game/redact.ts';
import type { Verdict } from '../../shared/game/verdict.ts';
import type { PlayerLog } from '../../shared/replay/perspective.ts';
import type { SessionIndex } from '../../shared/replay/session-index.ts';
import type { FullSession, Session } from './open-session.ts';
import type { Playhead } from './playhead.svelte.ts';
import type { Scale } from './scale.ts';
import type { Track, ValueMark, Viewpoint } from './track.ts';

/** A turning point of a game. */
export interface Stop {
  readonly seq: number;
  readonly icon?: 'diamond' | 'eye' | 'warn' | undefined;
  readonly words: () => string;
  /** Why it matters. Null if it needs no explanation. */
  readonly reason: () => string | null;
}

export interface BoardsProps {
  readonly index: SessionIndex;
  readonly seq: number;
  /** Game time. */
  readonly moment: number;
  readonly onseek: (seq: number) => void;
  /** Commentary, which goes near the top. */
  readonly aside: Snippet | undefined;
}

type Lazy<Props extends Record<string, unknown>> = () => Promise<{ readonly default: Component<Props> }>;

export interface ReplayPart {
  /** The protocol's other members get the index that this returns. */
  index(record: SessionRecord): SessionIndex;

  /** A mark on the scrubber, and the name of the button that jumps to the diamonds. */
  markWords(mark: ValueMark): string;
  readonly decisionWords: () => string;
  /** What a player has learned, each with the number of events in its log by then. */
  learned?(log: PlayerLog): Iterable<readonly [value: string, count: number]>;
  /** Describes an event that occurs only in a player's log. Null for any other event. */
  ownWords?(event: PlayerEvent): string | null;

  /** The few stops of the guided tour, in order. */
  tour(index: SessionIndex, verdict: Verdict): readonly Stop[];
  /** What a presenter can say along the way, if that is more than the tour. No remark reveals later events. */
  remarks?(index: SessionIndex, verdict: Verdict): readonly Stop[];
  /** `guided`: they are shown below a tour. */
  takeaways(index: SessionIndex, verdict: Verdict, guided: boolean): readonly string[];

  /** Everyone's state at one moment, beside the diagram. */
  readonly Boards: Component<BoardsProps>;
  /** Below the diagram, on the same time axis. `place` is the cursor's drawn time. */
  readonly Bars?: Component<{ index: SessionIndex; track: Track; scale: Scale; place: number }>;
  /** Offers to play on from this moment, or to correct a mistake. `id` is null unless the session is in the library. */
  readonly TryAgain?: Component<{ session: Session; id: string | null; seq: number; as: Viewpoint }>;
  /** The verdict, and whatever explains it. */
  readonly why: Lazy<{ session: FullSession; verdict: Verdict; head: Playhead }>;
  /** Compares a forked game with its parent. */
  readonly besideParent?: Lazy<{ session: FullSession }>;
}
