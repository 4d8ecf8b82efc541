/** The recap of one sitting, as the teaching team fetches it. It knows students by the ids of their records. */
import type { RecordId } from '../class/base/people.ts';
import type { Section } from '../class/base/sections.ts';
import type { Chronicle } from '../class/recap/types.ts';
import type { GameResult } from '../class/meetings/rooms/game-result.ts';
import type { GameDigest } from '../class/recap/game-digest.ts';
import type { TaughtStep } from '../class/recap/taught-steps.ts';
import type { WorthShowing } from '../class/recap/worth-showing.ts';
import type { ClassGameEntry } from '../class/meetings/rooms/types.ts';

export interface RecapGame
  extends GameDigest, Pick<ClassGameEntry, 'session' | 'at' | 'battle' | 'night' | 'gameNumber'> {
  /** The number of its room. */
  readonly room: number;
}

export interface RecapMoment extends WorthShowing {
  /** How many students broke a rule of its concept in the sitting, or were stopped from doing so. */
  readonly erring: number;
}

export interface RecapSitting {
  /** Counted from 1 over all meetings. */
  readonly number: number;
  readonly section: Section | null;
  /** In milliseconds since 1970. Null if an earlier release didn't record it. */
  readonly began: number | null;
}

export interface RecapView extends Pick<Chronicle, 'hints'> {
  readonly sitting: RecapSitting;
  /** The meeting's sittings that the reader may open. */
  readonly sittings: readonly RecapSitting[];
  /** How many students came. */
  readonly came: number;
  readonly steps: readonly TaughtStep[];
  /** The finished games, in the order in which they began. */
  readonly games: readonly RecapGame[];
  /** How many more have expired or can't be read. */
  readonly missing: number;
  readonly moments: readonly RecapMoment[];
  /** The students who appear in it. Those who were deleted, or whom the reader may not see, appear nowhere. */
  readonly names: Readonly<Record<RecordId, string | null>>;
}

export interface GameResultsView {
  /** By the meeting's number, how many of its games ended each way. */
  readonly meetings: Readonly<Record<number, Readonly<Record<GameResult, number>>>>;
  /** Some games have yet to be judged. Each request judges more. */
  readonly partial?: true;
}
