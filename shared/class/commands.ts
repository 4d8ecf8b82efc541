/** The commands of a class. The sender is a separate argument, never part of the command. */
import type { Member } from '../room/events.ts';
import type { Lesson } from '../lessons/lesson.ts';
import type { Result } from '../lessons/result.ts';
import type { CorrectKey } from './answer-keys.ts';
import type { Attempting, Task } from './assignments.ts';
import type { DiscussionCommand, Vote } from './discussion.ts';
import type { ClassSettings, Guess, SeatPlace, Student } from './events.ts';
import type { DepartureEvent } from './departures.ts';
import type { CountColumn, GradeBy, MarkGame } from './marking.ts';
import type { NextMission } from './steps/missions.ts';
import type { NextMeeting, TermRecord } from './meetings.ts';
import type { Go, SetSteps, ShowSlide } from './decide-plan.ts';
import type { StoredStep } from './plan.ts';
import type { RoundsCommand } from '../compat/rounds.ts';
import type { WallScene } from '../compat/views.ts';
import type { HandIn, SheetCommand } from './progress-sheets.ts';
import type { QuizCommand } from './quiz.ts';
import type { ShowSolution, Solve } from './steps/warm-up.ts';
import type { BeginWorksheet } from './worksheets.ts';

/** Commands from the instructor. */
export type ClassCommand =
  | { readonly type: 'settle'; readonly settings: ClassSettings }
  | NextMeeting
  | { readonly type: 'lock'; readonly on: boolean }
  /** Does nothing in a real class. */
  | { readonly type: 'end-rehearsal' }
  /** Days to keep finished games. Null: the server's setting applies. */
  | { readonly type: 'keep'; readonly days: number | null }
  /** Seats every waiting student, in new rooms where none is free. With `all`, everyone moves to new rooms. */
  | { readonly type: 'seat'; readonly all: boolean }
  | { readonly type: 'move'; readonly student: Student; readonly place: SeatPlace | null }
  | { readonly type: 'swap'; readonly students: readonly [Student, Student] }
  /** Both put the student out of the class. `remove` also deletes their work, and `dismiss` keeps it. */
  | { readonly type: 'remove' | 'dismiss'; readonly student: Student }
  | { readonly type: 'close'; readonly room: string }
  | GradeBy
  | CorrectKey
  | CountColumn
  | { readonly type: 'require-links'; readonly on: boolean }
  /** Saves this lesson in the class. It replaces any lesson with the same id. */
  | { readonly type: 'keep-lesson'; readonly lesson: Lesson }
  | { readonly type: 'drop-lesson'; readonly lesson: string }
  /** Assigns a lesson, which is then played without help. `own`: it is one of the class's lessons. */
  | {
      readonly type: 'assign';
      readonly lesson: string;
      readonly own: boolean;
      /** Stands in for the built-in lesson. The server adds it for a version-1 client. */
      readonly script?: Lesson | undefined;
      readonly title: string | null;
      readonly until: number | null;
      /** The only students who get it. */
      readonly records?: readonly string[];
      /** Its column doesn't count towards the average. */
      readonly leftOut?: boolean;
    }
  /** Assigns puzzles, or a set of generated questions such as `questionSet` gives. */
  | {
      readonly type: 'assign';
      readonly task: Task;
      readonly title: string | null;
      readonly until: number | null;
      readonly records?: readonly string[];
      readonly leftOut?: boolean;
    }
  /** Sets whether attempts may start, and the deadline in milliseconds since 1970. */
  | {
      readonly type: 'set-assignment';
      readonly assignment: number;
      readonly open: boolean;
      readonly until: number | null;
    }
  /** Removes the assignment and its results. */
  | { readonly type: 'drop-assignment'; readonly assignment: number }
  | SheetCommand
  | ShowSolution
  | DiscussionCommand
  | Go
  | ShowSlide
  | SetSteps
  /** While it is on, and until the next step, no room starts its next night. */
  | { readonly type: 'hold-nights'; readonly on: boolean }
  | RoundsCommand
  /** Null: the wall follows the plan again. */
  | { readonly type: 'hold-wall'; readonly scene: WallScene | null };

/** Commands from a student. */
export type StudentCommand =
  | { readonly type: 'guess'; readonly guess: Guess }
  /** Without `keep`, the student also asks to be deleted. */
  | { readonly type: 'leave'; readonly keep?: true }
  | QuizCommand
  | Solve
  | Vote
  | HandIn;

/** Commands that the server issues itself. */
export type InternalClassCommand =
  | {
      readonly type: 'open';
      readonly code: string;
      readonly link: string;
      readonly passphrase: string;
      readonly settings: ClassSettings;
      readonly plan?: readonly StoredStep[] | undefined;
      readonly rehearsal?: boolean | undefined;
    }
  | { readonly type: 'relink'; readonly link: string }
  /** `student` has left earlier and comes back. A personal link is an invitation, even to a locked class. */
  | { readonly type: 'arrive'; readonly token: string; readonly student: Student | null; readonly isInvited: boolean }
  | Extract<DepartureEvent, { type: 'deletion-declined' | 'deleted' | 'signed-out' }>
  /** An absent student has opened the class. */
  | { readonly type: 'return'; readonly student: Student }
  | TermRecord
  /** Replaces this student's token. */
  | { readonly type: 'rekey'; readonly student: Student; readonly token: string }
  | MarkGame
  | { readonly type: 'list'; readonly only: boolean }
  | NextMission
  /** These students have become these members of a room. */
  | { readonly type: 'enrol'; readonly room: string; readonly members: Readonly<Record<Member, Student>> }
  | (Attempting & {
      readonly type: 'attempt';
      readonly token: string;
      readonly room: string;
      readonly script?: Lesson | undefined;
    })
  | BeginWorksheet
  /** The games that the last question was about are over. */
  | { readonly type: 'reveal' }
  /** Today's pages take over a plan that an earlier release stored. */
  | { readonly type: 'upgrade' }
  | { readonly type: 'score'; readonly room: string; readonly result: Result }
  | {
      readonly type: 'play';
      readonly room: string;
      readonly session: string;
      readonly at: number;
      readonly lesson?: string;
    }
  /** `due`: the game's retention period ended, so it is not deleted by hand. */
  | { readonly type: 'erase'; readonly session: string; readonly due: boolean };

export type ClassRefusal =
  /** The class is locked and admits no new students. */
  | 'class-locked'
  /** The class was a rehearsal, which is over. */
  | 'rehearsal-ended'
  /** The class has the maximum number of students. */
  | 'class-full'
  /** This claim to rejoin is no longer pending. */
  | 'claim-over'
  /** Not in this class. */
  | 'unknown-student'
  /** Not a room of this class. */
  | 'not-in-class'
  /** Somebody else sits there. */
  | 'place-taken'
  /** A partner can only join a seat that has a player. */
  | 'nobody-to-pair'
  /** These rooms have no such seat. */
  | 'no-such-seat'
  /** Nobody waits for a seat. */
  | 'nobody-waits'
  /** A game is running in one of the affected rooms. */
  | 'game-on'
  /** No game is on in these rooms. */
  | 'nothing-runs'
  /** The class is paused for a question. */
  | 'frozen'
  /** No question is active. */
  | 'not-frozen'
  /** This student's room was not asked. */
  | 'not-asked'
  /** This question, option or puzzle is not on offer now. */
  | 'not-offered'
  /** The moves don't solve the puzzle, or there is no solution to show. */
  | 'not-solved'
  /** The current step is not a discussion. */
  | 'no-discussion'
  /** This question accepts no votes at the moment. */
  | 'vote-closed'
  /** The question has no such option. */
  | 'no-such-option'
  /** A replay could give away the answer to the open question. */
  | 'answer-hidden'
  /** The meeting has begun, so its protocol can't change. */
  | 'meeting-begun'
  /** The plan has no such step. */
  | 'unknown-step'
  /** The new plan lacks the step that the class is at. */
  | 'current-step'
  /** The class has no such lesson. */
  | 'unknown-lesson'
  /** The class has the maximum number of lessons. */
  | 'too-many-lessons'
  /** The assignment does not exist or was removed. */
  | 'unknown-assignment'
  /** The assignment accepts no new attempts. */
  | 'assignment-closed'
  /** The class has the maximum number of assignments. */
  | 'too-many-assignments'
  /** The limit on attempts is reached. */
  | 'attempts-used';
