/**
 * Releases up to 0.3.0 paused the games for a poll on what was chosen. Nothing starts one now, but the grades and the exports of
 * stored classes are computed from them.
 */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { SeatPlace, Student } from '../../base/people.ts';

export const POLL_QUESTIONS = ['chosen', 'value', 'open', 'known'] as const;

/** A student's answers to the questions asked during a pause. Students answer from their own knowledge. */
export interface PollGuess {
  /** Whether a time is chosen by now; null: this player cannot tell. */
  readonly chosen: boolean | null;
  /** The chosen time. Null if none is chosen, or the player cannot tell. */
  readonly value: string | null;
  /** Whether another time could still be chosen; null: this player cannot tell. */
  readonly open: boolean | null;
  /** The seats whose players know what is chosen. */
  readonly known: readonly Seat[];
  /** The player had unopened letters. Their content does not count against the player. */
  readonly unopened?: true;
}

/**
 * `right`: it matches what the student could know. `lucky`: it is true, but the student could not know it. `missed`:
 * the student answered "cannot tell", but their letters prove the answer. Null: not asked, or left empty.
 */
export type GuessGrade = 'right' | 'lucky' | 'missed' | 'wrong' | null;
export type GuessGrades = Readonly<Record<(typeof POLL_QUESTIONS)[number], GuessGrade>>;

/** The true state of a paused room: the correct answers to the questions of a `PollGuess`. */
export interface GroundTruth {
  /** The times that are chosen, in the order chosen. There are two only if agreement is broken. */
  readonly chosen: readonly string[];
  /** More than one time is still possible, and one of them is not chosen yet. In older logs, only the latter. */
  readonly open: boolean;
  readonly known: readonly Seat[];
  /** The seats whose players can know that no time is chosen. Older logs do not say. */
  readonly ruledOut?: readonly Seat[];
  /** The seats to whose players a chosen time was announced. Older logs do not say. */
  readonly told?: readonly Seat[];
}

/** A position in a game: just after event `seq`. */
interface GamePosition {
  readonly session: string;
  readonly seq: number;
}

/** A question to all students during a pause. */
export interface Poll {
  /** By room. */
  readonly truths: Readonly<Record<string, GroundTruth>>;
  /** The position at which each room's game was paused. A room is missing if that was not recorded. */
  readonly moments: Readonly<Record<string, GamePosition>>;
  readonly asked: ReadonlyMap<Student, SeatPlace>;
  readonly guesses: ReadonlyMap<Student, { readonly grades: GuessGrades }>;
  readonly on: boolean;
}

/** What a poll adds to the students' grades. */
export interface PollView {
  readonly on: boolean;
  readonly asked: readonly { readonly student: Student }[];
  readonly guesses: readonly { readonly student: Student; readonly grades: GuessGrades }[];
}

export function pollView({ on, asked, guesses }: Poll): PollView {
  return {
    on,
    asked: [...asked.keys()].map((student) => ({ student })),
    guesses: [...guesses].map(([student, { grades }]) => ({ student, grades })),
  };
}

export type PollEvent =
  /** These rooms are paused, and everyone in them is asked. `ask` numbers the polls from 1. */
  | {
      readonly type: 'frozen';
      readonly ask: number;
      readonly rooms: readonly string[];
      /** By room. */
      readonly truths: Readonly<Record<string, GroundTruth>>;
      /** The position at which each game was paused, by room. Missing in older logs. */
      readonly moments?: Readonly<Record<string, GamePosition>>;
    }
  | {
      readonly type: 'guessed';
      readonly ask: number;
      readonly student: Student;
      readonly guess: PollGuess;
      /** Missing in older logs, where `legacyGrades` supplies them. */
      readonly grades?: GuessGrades;
    }
  | { readonly type: 'closed'; readonly ask: number }
  | { readonly type: 'shown'; readonly ask: number }
  /** The poll has ended, and counts from now on. */
  | { readonly type: 'thawed'; readonly ask: number };
