/** The log of a class: students, rooms, seats and questions. Names are stored elsewhere. */
import type { PollEvent } from '../compat/poll.ts';
import type { Seat } from '../game/seats.ts';
import type { Lesson } from '../lessons/lesson.ts';
import type { Member } from '../room/events.ts';
import type { RoomSettings } from '../room/settings.ts';
import type { Role } from '../lessons/goals.ts';
import type { Result } from '../lessons/result.ts';
import type { KeyCorrected } from './answer-keys.ts';
import type { Homework, Person } from './assignments.ts';
import type { EvidenceEvent, Scope } from './evidence.ts';
import type { MarkingEvent } from './marking.ts';
import type { DepartureEvent } from './departures.ts';
import type { DiscussionEvent } from './discussion.ts';
import type { MeetingEvent } from './meetings.ts';
import type { MissionSet } from './steps/missions.ts';
import type { PlanEvent } from './plan.ts';
import type { SheetEvent } from './progress-sheets.ts';
import type { QuizEvent } from './quiz.ts';
import type { Leftovers } from './seating.ts';
import type { WarmUpEvent } from './steps/warm-up.ts';
import type { WorksheetEvent } from './worksheets.ts';

/** A pseudonym, `s1`, `s2` …, in order of arrival. */
export type Student = string;

export interface ClassSettings {
  /** The default settings for every room of the class. */
  readonly room: RoomSettings;
  readonly leftovers: Leftovers;
}

/** Where a student is: on a seat, beside another player on it, watching, or the commander of the red army. */
export interface SeatPlace {
  /** The room's code. */
  readonly room: string;
  /** Null for a watcher, and for the red army. */
  readonly seat: Seat | null;
  readonly role: 'player' | 'partner' | 'watcher' | 'red';
}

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

/** A rehearsal is a class with simulated students. Once it has ended, it admits nobody. */
export type RehearsalStatus = 'on' | 'ended';

export type ClassEvent =
  /** `link` and `passphrase` are hashes of the credentials for the instructor's dashboard. */
  | {
      readonly type: 'opened';
      readonly code: string;
      readonly link: string;
      readonly passphrase: string;
      readonly settings: ClassSettings;
    }
  /** The instructor's link is replaced. The old link stops working. */
  | { readonly type: 'relinked'; readonly link: string }
  | { readonly type: 'settled'; readonly settings: ClassSettings }
  /** Whether only students on the roster are admitted. The roster is stored with the names. */
  | { readonly type: 'listed'; readonly only: boolean }
  | { readonly type: 'links-required'; readonly on: boolean }
  | { readonly type: 'rehearsal-set'; readonly status: RehearsalStatus }
  /** A locked class admits no new students. */
  | { readonly type: 'locked'; readonly on: boolean }
  /** `token` is the SHA-256 of the token that the student's browser holds. */
  | { readonly type: 'arrived'; readonly student: Student; readonly token: string }
  /** The student's token is replaced. The old token stops working. */
  | { readonly type: 'rekeyed'; readonly student: Student; readonly token: string }
  | DepartureEvent
  | MeetingEvent
  | { readonly type: 'roomed'; readonly room: string }
  | { readonly type: 'unroomed'; readonly room: string }
  /** Null: back in the waiting room. */
  | { readonly type: 'placed'; readonly student: Student; readonly place: SeatPlace | null }
  /** Maps the members of a room to students. The room's games use the member pseudonyms. */
  | { readonly type: 'enrolled'; readonly room: string; readonly members: Readonly<Record<Member, Student>> }
  | MissionSet
  /** The next round (2 or higher) begins. Games played from now on belong to it. */
  | { readonly type: 'round'; readonly round: number }
  /** `at`: the start time in milliseconds since 1970, missing in older logs. `lesson`: the id of the game's lesson. */
  | {
      readonly type: 'played';
      readonly room: string;
      readonly session: string;
      readonly at?: number;
      /** What the game counts towards. Missing in older logs. */
      readonly scope?: Scope;
      readonly lesson?: string;
    }
  /** The record of this game is deleted. `due`: its retention period ended, so it was not deleted by hand. */
  | { readonly type: 'erased'; readonly session: string; readonly due?: true }
  /** Replaces any lesson with the same id. */
  | { readonly type: 'lesson-kept'; readonly lesson: Lesson }
  | { readonly type: 'lesson-dropped'; readonly lesson: string }
  /** Assignments are counted from 1. */
  | (Homework & {
      readonly type: 'assigned';
      readonly assignment: number;
      readonly title: string | null;
      readonly until: number | null;
      readonly records?: readonly string[];
    })
  | {
      readonly type: 'assignment-set';
      readonly assignment: number;
      readonly open: boolean;
      readonly until: number | null;
    }
  | { readonly type: 'assignment-dropped'; readonly assignment: number }
  /** `token` is the SHA-256 of the token for this attempt's room. */
  | {
      readonly type: 'attempted';
      readonly assignment: number;
      readonly person: Person;
      readonly token: string;
      readonly room: string;
      readonly role: Role;
      readonly at: number;
      readonly scripted?: true;
      /** Only the assignment's first scripted attempt carries the lesson. */
      readonly script?: Lesson;
    }
  | WorksheetEvent
  | QuizEvent
  | KeyCorrected
  | WarmUpEvent
  | { readonly type: 'scored'; readonly room: string; readonly result: Result }
  | EvidenceEvent
  | MarkingEvent
  | SheetEvent
  | DiscussionEvent
  /** Days to keep finished games. Null: the server's setting applies. */
  | { readonly type: 'kept'; readonly days: number | null }
  | PollEvent
  | PlanEvent;
