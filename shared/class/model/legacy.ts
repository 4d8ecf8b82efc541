/** What only the logs and clients of earlier releases contain: rounds, the poll, single grades and progress sheets. */
import type { Seat } from '../../game/seats.ts';
import type { RuleId } from '../../game/verdict.ts';
import type { SeatPlace, Student } from './people.ts';

/** Each kind's scene on the projector. `result`: the poll's answers and the ground truth. */
export const SCENES = {
  arrive: 'code',
  brief: 'brief',
  'warm-up': 'warm-up',
  missions: 'missions',
  discuss: 'discuss',
  ticket: 'ticket',
  end: 'end',
  sit: 'seats',
  play: 'game',
  ask: 'result',
  'look-back': 'replay',
} as const;

export type OldKind = keyof typeof SCENES;
export const OLD_KINDS = Object.keys(SCENES) as readonly OldKind[];

export const WALL_SCENES = [...Object.values(SCENES), 'question', 'rooms'] as const;
export type WallScene = (typeof WALL_SCENES)[number];

export interface OldStep {
  readonly kind: OldKind;
  readonly minutes: number | null;
  readonly lesson?: string | null;
}

/** A `missions` step plays the campaign only with `campaign`, because older clients expect the ladder of missions. */
export interface OldGo {
  readonly type: 'step';
  readonly from: number;
  readonly to: number;
  readonly campaign?: true;
}

export type RoundsCommand =
  | OldGo
  /** With a `protocol`, the meeting also changes to that protocol. */
  | { readonly type: 'plan'; readonly steps: readonly OldStep[]; readonly protocol?: string }
  /** With `rotate`, everyone changes seats within their room. */
  | { readonly type: 'next-round'; readonly rotate: boolean }
  /** Pauses the games of these rooms, and asks everyone in them. */
  | { readonly type: 'freeze'; readonly rooms: readonly string[] }
  | { readonly type: 'show' }
  | { readonly type: 'thaw' };

/** A student's answers to the questions asked during a pause. Students answer from their own knowledge. */
export interface Guess {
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

/** A guess with the grades that it received when it was given. */
export interface GradedGuess {
  readonly guess: Guess;
  readonly grades: GuessGrades;
}

/** The true state of a paused room: the correct answers to the questions of a `Guess`. */
export interface GroundTruth {
  /** The times that are chosen, in that order; two only where agreement is broken. */
  readonly chosen: readonly string[];
  /** More than one time is still possible, and one of them is not chosen yet. In older logs, only the latter. */
  readonly open: boolean;
  /** The seats whose players know a chosen time. */
  readonly known: readonly Seat[];
  /** The seats whose players can know that no time is chosen. Older logs do not say. */
  readonly ruledOut?: readonly Seat[];
  /** The seats to whose players a chosen time was announced. Older logs do not say. */
  readonly told?: readonly Seat[];
  /** What each seat can deduce from its letters. Seats that can deduce nothing are left out. Missing in older logs. */
  readonly deduced?: Readonly<Partial<Record<Seat, SeatDeduction>>>;
}

/** What one seat's letters prove. Null where they leave it open. */
export interface SeatDeduction extends Pick<Guess, 'chosen' | 'value' | 'open'> {
  /** The seats whose announcements this seat has received. */
  readonly toldBy: readonly Seat[];
}

/** A position in a game: just after event `seq`. */
export interface Moment {
  readonly session: string;
  readonly seq: number;
}

/** A question to all students during a pause. */
export interface Ask {
  readonly rooms: readonly string[];
  readonly truths: Readonly<Record<string, GroundTruth>>;
  /** The position at which each room's game was paused. A room is missing if that was not recorded. */
  readonly moments: Readonly<Record<string, Moment>>;
  /** The students asked, with their room and seat. An answer counts for that seat, even if the student moves later. */
  readonly asked: ReadonlyMap<Student, SeatPlace>;
  readonly guesses: ReadonlyMap<Student, GradedGuess>;
  /** No more answers are accepted. The games resume for the last orders. */
  readonly closed: boolean;
  readonly shown: boolean;
  /** The question is active. */
  readonly on: boolean;
}

export type PollEvent =
  /** These rooms are paused, and everyone in them is asked. Asks are counted from 1. */
  | {
      readonly type: 'frozen';
      readonly ask: number;
      readonly rooms: readonly string[];
      /** By room. */
      readonly truths: Readonly<Record<string, GroundTruth>>;
      /** The position at which each game was paused, by room. Missing in older logs. */
      readonly moments?: Readonly<Record<string, Moment>>;
    }
  | {
      readonly type: 'guessed';
      readonly ask: number;
      readonly student: Student;
      readonly guess: Guess;
      /** Missing in older logs, where `legacyGrades` supplies them. */
      readonly grades?: GuessGrades;
    }
  /** No more answers are accepted. The ground truth is shown once these games are over. */
  | { readonly type: 'closed'; readonly ask: number }
  /** The class sees the answers and the ground truth. */
  | { readonly type: 'shown'; readonly ask: number }
  | { readonly type: 'thawed'; readonly ask: number };

/**
 * `absent`: never came, or never tried. `unseated`: had no seat in any game. `open`: has finished no attempt. `idle`: did
 * nothing. All but the last one have a grade of 0.
 */
export type Standing = 'absent' | 'unseated' | 'open' | 'idle' | 'active';

/** One part of a grade: `count` out of `all`, and the points earned. For `rules`, `count` is the broken rules. */
export interface Part {
  readonly what: 'part' | 'answers' | 'rules' | 'goals';
  readonly count: number;
  readonly all: number;
  readonly points: number;
}

export interface Grade {
  readonly standing: Standing;
  /** The sum of its parts, as they are shown. */
  readonly grade: number;
  readonly parts: readonly Part[];
  /** Milliseconds of game time. */
  readonly lasted: number;
}

/** The grades that an earlier release gave for the first meeting, by student. */
export type LegacyGrades = Readonly<Record<Student, Grade>>;

export interface SheetLesson {
  /** How often the lesson was played to the end. */
  readonly times: number;
  /** The most goals reached in one game, out of `goals`. */
  readonly best: number;
  readonly goals: number;
  /** When all goals were first reached, in milliseconds since 1970. */
  readonly done?: number;
}

export interface Sheet {
  /** By lesson id. */
  readonly lessons: Readonly<Record<string, SheetLesson>>;
  readonly mistakes: Readonly<Partial<Record<RuleId, number>>>;
}

export interface Sheets {
  /** The instructor is asking everyone for a sheet. */
  readonly collecting: boolean;
  /** By `sheetKey`. `student` is null unless the student chose to be named. */
  readonly byKey: ReadonlyMap<string, { readonly sheet: Sheet; readonly student: string | null }>;
  /** Increases whenever a sheet is uploaded, withdrawn or deleted. */
  readonly changes: number;
}

export const NO_SHEETS: Sheets = { collecting: false, byKey: new Map(), changes: 0 };

export type SheetCommand = { readonly type: 'collect'; readonly on: boolean } | { readonly type: 'drop-sheets' };

/** Replaces the student's previous sheet. Null withdraws it. */
export interface HandIn {
  readonly type: 'hand-in';
  readonly sheet: Sheet | null;
  readonly named: boolean;
}

export type SheetEvent =
  | { readonly type: 'collecting'; readonly on: boolean }
  | { readonly type: 'handed-in'; readonly key: string; readonly student: string | null; readonly sheet: Sheet | null }
  | { readonly type: 'sheets-dropped' };
