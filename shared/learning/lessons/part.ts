import type { Move } from '../../engine/game/commands.ts';
import type { RecordEvent } from '../../engine/game/record.ts';
import type { Seat } from '../../engine/game/seats.ts';
import type { Verdict } from '../../engine/game/verdict.ts';
import type { PlayerView } from '../../engine/game/view.ts';
import type { Lesson, ProtocolGoal } from './lesson.ts';
import type { Outline } from '../../engine/game/outline.ts';

/** A player's move, in the form that decisions use. */
export interface DecidableMove {
  readonly act: string;
  readonly n?: number;
}

/** A move in a record. `act` is null if it cannot be a decision. */
export interface RecordedMove {
  readonly seq: number;
  readonly by: Seat;
  readonly act: DecidableMove | null;
}

/** The game time in milliseconds: `at` for the event with this seq, and `end` for the end of the game. */
export interface GameTimes {
  readonly at: (seq: number) => number;
  readonly end: number;
  /** The number of messengers that were stopped before a game time. Null if the reader can't tell. */
  readonly stopped: (before: number) => number | null;
}

/** The members are methods, so that a protocol may name its own narrower types. */
export interface Lessons {
  readonly builtIn: readonly Lesson[];
  /** The concept that each kind of decision tests. */
  readonly concepts: Readonly<Record<string, string>>;
  movesIn(events: readonly RecordEvent[]): readonly RecordedMove[];
  /** Null for a move that cannot be a decision. */
  actIn(move: Move, view: PlayerView): DecidableMove | null;
  /** Whether the referee would find no fault with the move. */
  isSound(move: Move, view: PlayerView): boolean;
  /** Whether a player did anything at all, by its own view. */
  hasPlayed(view: PlayerView): boolean;
  /** Whether only the first decision of each kind is marked, as in a game without a scene. */
  marksOnlyFirst?(view: PlayerView): boolean;
  /** Null if the check needs the clock, and there is none. */
  reaches?(goal: ProtocolGoal, role: Seat | 'red', verdict: Verdict, clock: GameTimes | null): boolean | null;
  /** The values that were chosen, for a lesson's expectation. */
  chosenIn?(verdict: Verdict): readonly string[];
  /** The settings that a lesson implies, beyond those that it names. */
  impliedSettings?(lesson: Lesson): object;
}

export interface WithLessons {
  readonly outline: Outline;
  readonly lessons?: Lessons;
}

/** Only Paxos has custom lessons, so a lesson file names no protocol. */
export interface LessonFiles {
  /** Null if the value has a fault. The editor lists them all. */
  readonly lessonIn: (value: unknown) => Lesson | null;
  /** The lesson without whatever would give away this role's moves. */
  readonly asHomework: (lesson: Lesson, role: Seat | 'red') => Lesson;
}
