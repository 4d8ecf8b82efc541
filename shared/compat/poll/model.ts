/** The poll's questions, answers and events, and its part of a class's state. */
import type { SeatPlace, Student } from '../../class/model/people.ts';
import type { ClassState } from '../../class/model/class.ts';
import type { Seat } from '../../engine/game/seats.ts';

export interface ClassWithPolls extends ClassState {
  /** The current meeting's polls, counted from 1. Missing if the class has never had one. */
  readonly asks?: readonly Poll[];
}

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
export type GuessGrades = Readonly<Record<'chosen' | 'value' | 'open' | 'known', GuessGrade>>;

export interface GradedGuess {
  readonly guess: PollGuess;
  readonly grades: GuessGrades;
}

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
  /** What each seat can deduce from its letters. Seats that can deduce nothing are left out. Missing in older logs. */
  readonly deduced?: Readonly<Partial<Record<Seat, SeatDeduction>>>;
}

/** What one seat's letters prove. Null where they leave it open. */
export interface SeatDeduction extends Pick<PollGuess, 'chosen' | 'value' | 'open'> {
  /** The seats whose announcements this seat has received. */
  readonly toldBy: readonly Seat[];
}

/** A position in a game: just after event `seq`. */
export interface GamePosition {
  readonly session: string;
  readonly seq: number;
}

/** A question to all students during a pause. */
export interface Poll {
  readonly rooms: readonly string[];
  readonly truths: Readonly<Record<string, GroundTruth>>;
  /** The position at which each room's game was paused. A room is missing if that was not recorded. */
  readonly moments: Readonly<Record<string, GamePosition>>;
  /** The students asked, with their room and seat. An answer counts for that seat, even if the student moves later. */
  readonly asked: ReadonlyMap<Student, SeatPlace>;
  readonly guesses: ReadonlyMap<Student, GradedGuess>;
  /** No more answers are accepted. The games resume for the last orders. */
  readonly closed: boolean;
  readonly shown: boolean;
  readonly on: boolean;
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
  /** No more answers are accepted. The ground truth is shown once these games are over. */
  | { readonly type: 'closed'; readonly ask: number }
  /** The class sees the answers and the ground truth. */
  | { readonly type: 'shown'; readonly ask: number }
  | { readonly type: 'thawed'; readonly ask: number };

/** The running games, by room. */
export interface PolledGames {
  /** The ground truth is costly, so it is computed on demand. */
  readonly truths: Readonly<Record<string, () => GroundTruth>>;
  readonly moments: Readonly<Record<string, GamePosition>>;
}
