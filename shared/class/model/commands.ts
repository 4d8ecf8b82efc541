/** The commands of a class. The sender is a separate argument, never part of the command. */
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { Result } from '../../learning/lessons/result.ts';
import type { PuzzleId } from '../../learning/puzzles/puzzles.ts';
import type { Member } from '../../engine/room/events.ts';
import type { DiscussionStage } from './discussion.ts';
import type {
  ActivityCounted,
  ClassSettings,
  Correction,
  DepartureEvent,
  EvidenceEvent,
  Excused,
  TermRecord,
} from './events.ts';
import type { Attempting, Beginning, DraftCommand, WrittenTask } from './homework.ts';
import type { AddMaterial } from './material.ts';
import type { ColumnId, MarkKind, Schemed, Upload } from './marks.ts';
import type { SeatPlace, Student } from './people.ts';
import type { ShownAttempt } from './puzzle-attempts.ts';
import type { Step, StoredStep, HeldScene } from './plan.ts';
import type { HoldMeeting, Section, SectionCommand } from './sections.ts';
import type { MeetingKey, MeetingListCommand, SwapMeeting } from './meetings.ts';

/** Commands from the instructor. */
export type ClassCommand =
  | { readonly type: 'settle'; readonly settings: ClassSettings }
  | NextMeeting
  | HoldMeeting
  | MeetingListCommand
  | SwapMeeting
  | SectionCommand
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
  | (Schemed & {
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
      /** The draft that it replaces. */
      readonly draft?: number;
      readonly meeting?: MeetingKey | null;
    })
  /** Assigns a worksheet. */
  | (Schemed & {
      readonly type: 'assign';
      readonly task: WrittenTask;
      readonly title: string | null;
      readonly until: number | null;
      readonly records?: readonly string[];
      readonly leftOut?: boolean;
      readonly draft?: number;
      readonly meeting?: MeetingKey | null;
    })
  | DraftCommand
  | AddMaterial
  /** Sets whether attempts may start, and the deadline in milliseconds since 1970. */
  | {
      readonly type: 'set-assignment';
      readonly assignment: number;
      readonly open: boolean;
      readonly until: number | null;
      /** The terms as the sender saw them. Only those that differ from these are changed. */
      readonly seen?: { readonly open: boolean; readonly until: number | null };
    }
  /** Makes it the homework of another meeting, or of none. */
  | { readonly type: 'move-assignment'; readonly assignment: number; readonly meeting: MeetingKey | null }
  /** Removes the assignment and its results. */
  | { readonly type: 'drop-assignment'; readonly assignment: number }
  | ShowSolution
  | ShowAttempt
  | DiscussionCommand
  | Go
  | ShowSlide
  | SetSteps
  /** While it is on, and until the next step, no room starts its next night. */
  | { readonly type: 'hold-nights'; readonly on: boolean }
  | CountActivity
  /** Null: the wall follows the plan again. */
  | { readonly type: 'hold-wall'; readonly scene: HeldScene | null };

/** Commands from a student. */
export type StudentCommand =
  /** Without `keep`, the student also asks to be deleted. */
  { readonly type: 'leave'; readonly keep?: true } | QuizCommand | Solve | Try | Vote;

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
  | { readonly type: 'relink' | 'add-link'; readonly link: string }
  /** `student` has left earlier and comes back. A personal link is an invitation, even to a locked class. `version`: their client's. */
  | {
      readonly type: 'arrive';
      readonly token: string;
      readonly student: Student | null;
      readonly isInvited: boolean;
      readonly version?: number;
    }
  | Extract<DepartureEvent, { type: 'deletion-declined' | 'deleted' | 'signed-out' | 'homework-restarted' }>
  /** An absent student has opened the class. */
  | { readonly type: 'return'; readonly student: Student }
  | TermRecord
  /** Replaces this student's token. */
  | { readonly type: 'rekey'; readonly student: Student; readonly token: string }
  | MarkGame
  | Excused
  | ChangeUpload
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

export const KEEP_DAYS = [7, 30, 90, 365] as const;
export type KeepDays = (typeof KEEP_DAYS)[number];

/** Ends meeting `from` and begins the next. Does nothing if that meeting has already ended. */
export interface NextMeeting {
  readonly type: 'next-meeting';
  readonly from: number;
  /** Nobody is invited to the next one until `hold-meeting` or its first step starts it. */
  readonly recess?: true;
}

/**
 * Does nothing unless the class is at `from`, so a repeated request takes one step. The same step again plays on. Only the
 * step that begins a meeting sets its `scheme`.
 */
export interface Go extends Schemed {
  readonly type: 'go';
  /** If the step is a march, each room shows its first night's picture before it starts. */
  readonly preview?: true;
  readonly from: number;
  readonly to: number;
}

export interface ShowSlide {
  readonly type: 'slide';
  readonly slide: number;
  readonly beat?: number;
}

/** With a `protocol`, the meeting also changes to that protocol. */
export interface SetSteps {
  readonly type: 'set-steps';
  /** Without it, the current meeting. */
  readonly meeting?: MeetingKey;
  readonly steps: readonly Step[];
  readonly protocol?: string;
  /** The digest of the steps that were edited. If the class has others by now, the command is refused. */
  readonly replaces?: string;
}

/** A room is ready for its next mission. `present`: the students who have the class open. */
export interface NextMission {
  readonly type: 'next-mission';
  readonly room: string;
  readonly after: string | null;
  readonly present: readonly Student[];
}

export const MOST_MOVES = 200;

/** Hands in a solution, in the warm-up or as homework. `moves` are named as `moveId` names them. */
export interface Solve {
  readonly type: 'solve';
  readonly puzzle: PuzzleId;
  readonly moves: readonly string[];
}

/** Shows that the student has attempted the warm-up. The moves must be legal, but needn't win. */
export interface Try extends Omit<Solve, 'type'> {
  readonly type: 'try';
}

/** Says whether the current activity counts, or an earlier one of this sitting. */
export interface CountActivity {
  readonly type: 'count-activity';
  readonly activity: string;
  readonly on: boolean;
}

/** Projects moves in the current puzzle. It doesn't say whose they are. */
export interface ShowAttempt {
  readonly type: 'show-attempt';
  readonly puzzle: string;
  readonly attempt: ShownAttempt;
}

export interface ShowSolution {
  readonly type: 'show-solution';
  readonly on: boolean;
}

export type DiscussionCommand =
  /** Opens the next question, unless another one than `after` is open already. 0 stands for none. */
  | { readonly type: 'discuss'; readonly after: number }
  /** Does nothing unless `stage` is one ahead or one back, so a double press moves once. `skip` reveals after the first vote. */
  | {
      readonly type: 'advance-discussion';
      readonly discussion: number;
      readonly stage: DiscussionStage;
      readonly skip?: true;
    }
  /** Sets question `after` aside, or none for 0, and highlights an entry of the shortlist. Null stands for the default, and no `moment` for that question. */
  | { readonly type: 'show-shortlist'; readonly after: number; readonly moment?: string | null }
  /** Opens the shortlist's highlighted entry, unless a question is open. It begins with its film, or with `ask` at the question. */
  | { readonly type: 'open-moment'; readonly ask?: true }
  /** Shows a picture of the film. Null shows the question. */
  | { readonly type: 'show-shot'; readonly discussion: number; readonly shot: number | null };

/** Replaces the student's earlier vote in the same round. */
export interface Vote {
  readonly type: 'vote';
  readonly discussion: number;
  /** Without it, the vote counts in whichever round is open when it arrives. */
  readonly round?: 'first' | 'second';
  readonly option: string;
}

export type QuizCommand =
  /** Asks for the next question. Does nothing while one is unanswered, or after the last. */
  | { readonly type: 'pose' }
  /** Answers the question with this id. The first answer is final. */
  | { readonly type: 'pick'; readonly question: string; readonly option: string };

/** Begins a person's worksheet, or opens it in another browser. */
export type BeginWorksheet = Beginning & {
  readonly type: 'begin-worksheet';
  readonly extension?: number | undefined;
  readonly section?: Section | null;
};

/** Hands in a design for a task of the workshop, in its protocol's notation. */
export interface SubmitDesign {
  readonly type: 'design';
  readonly item: string;
  readonly design: string;
}

export type WorksheetCommand = QuizCommand | Solve | SubmitDesign;

/** Checking a design takes a search, so the server does that before the class decides. */
export type CheckedCommand = QuizCommand | Solve | (SubmitDesign & { readonly passes: boolean });

/** `seen`: the options that the sender saw counted as right. */
export type CorrectKey = Correction & { readonly type: 'correct-key'; readonly seen?: readonly string[] };

export interface GradeBy {
  readonly type: 'grade-by';
  readonly mark: MarkKind;
}

export interface CountColumn {
  readonly type: 'count-column';
  readonly column: ColumnId;
  readonly on: boolean;
}

export type ChangeUpload =
  | { readonly type: 'add-upload'; readonly title: string; readonly outOf?: number }
  | { readonly type: 'set-upload'; readonly column: ColumnId; readonly changes: Partial<Omit<Upload, 'id'>> };

/** Stores what a finished game has shown. A game is marked only once. */
export interface MarkGame {
  readonly type: 'mark';
  readonly session: string;
  readonly found: readonly (EvidenceEvent | ActivityCounted)[];
}
