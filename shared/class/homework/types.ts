/** The fields, commands and events of homework. */
import type { PuzzleId } from '../../learning/puzzles/puzzles.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { Decision } from '../base/decision.ts';
import type { MeetingsState, MeetingsEvent } from '../meetings/types.ts';
import type { ClassPart, CommandContext } from '../base/part.ts';
import type { SchemeChoice, SchemeField } from '../evidence/mark-pair.ts';
import type {
  Practice,
  Assignment,
  SavedHomeworkDraft,
  HomeworkDraft,
  TaskInput,
  Homework,
  Attempt,
  Worksheet,
  AttemptStart,
  WorksheetStart,
  WorkTerms,
  EarlierStart,
  Overdue,
} from './homework.ts';
import type { MeetingKey } from '../meetings/meeting.ts';
import type { Person } from '../base/people.ts';
import type { LessonResult } from '../../learning/lessons/result.ts';
import type { LessonRole } from '../../learning/lessons/goals.ts';
import type { Section } from '../base/sections.ts';

export type HomeworkState = MeetingsState &
  AssignmentsDeclaration['state'] &
  AttemptsDeclaration['state'] &
  DeadlinesDeclaration['state'];
export type HomeworkEvent =
  | MeetingsEvent
  | AssignmentsDeclaration['events']
  | AttemptsDeclaration['events']
  | DeadlinesDeclaration['events'];
export type HomeworkCommand = AssignmentsDeclaration['commands'] | DeadlinesDeclaration['commands'];
export type HomeworkInternalCommand = AttemptsDeclaration['internalCommands'];
export type HomeworkDecision = Decision<HomeworkEvent>;
export type HomeworkPart<Declaration> = ClassPart<
  Declaration,
  HomeworkState,
  HomeworkEvent,
  CommandContext<HomeworkState, HomeworkEvent>
>;

export interface AssignCommand extends SchemeChoice {
  readonly type: 'assign';
  readonly title: string | null;
  readonly until: number | null;
  readonly records?: readonly string[];
  /** Takes the place of `records`. */
  readonly practice?: Practice;
  readonly leftOut?: boolean;
  readonly draft?: number;
  readonly meeting?: MeetingKey | null;
  /** The last assignment that the sender saw, or 0. The command does nothing if its homework has been assigned since. */
  readonly after?: number;
}

export interface AssignmentsDeclaration {
  state: {
    /** Assignment number 1 is at index 0. */
    readonly assignments: readonly Assignment[];
    readonly drafts?: readonly SavedHomeworkDraft[];
    /** The highest id that a draft has had. */
    readonly lastDraft?: number;
    /** When a copied class is to hold its first meeting, in milliseconds since 1970. Its drafts' deadlines assume that. */
    readonly termStart?: number;
  };
  commands:
    | { readonly type: 'save-draft'; readonly homework: HomeworkDraft; readonly replaces?: number }
    | { readonly type: 'drop-draft'; readonly draft: number }
    | (AssignCommand & {
        /** The lesson's id. It is played without help. `own`: it is one of the class's lessons. */
        readonly lesson: string;
        readonly own: boolean;
      })
    | (AssignCommand & { readonly task: TaskInput })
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
    | { readonly type: 'drop-assignment'; readonly assignment: number };
  events:
      /**
       * `unsealed`: the instructor chose to show the keys at once. Without it, a draft is sealed whatever its task says, because
       * earlier releases stored the five-week unit's questions unsealed without asking.
       */
      | (SavedHomeworkDraft & { readonly type: 'draft-saved'; readonly replaces?: number; readonly unsealed?: true })
      | { readonly type: 'draft-dropped'; readonly draft: number }
      | { readonly type: 'start-set'; readonly at: number }
      | (Homework &
          Pick<Assignment, 'generator' | 'introductory' | 'practice'> & {
            readonly type: 'assigned';
            readonly assignment: number;
            readonly title: string | null;
            readonly until: number | null;
            readonly records?: readonly string[];
            readonly required?: true;
            readonly scheme?: SchemeField['scheme'];
            readonly meeting?: MeetingKey;
          })
      | {
          readonly type: 'assignment-set';
          readonly assignment: number;
          readonly open: boolean;
          readonly until: number | null;
        }
      | { readonly type: 'assignment-moved'; readonly assignment: number; readonly meeting: MeetingKey | null }
      | { readonly type: 'assignment-dropped'; readonly assignment: number };
}

/** These people's work on the assignment is deleted. Their students do it again under other pseudonyms. */
interface HomeworkRestarted {
  readonly type: 'homework-restarted';
  readonly assignment: number;
  readonly people: readonly Person[];
}

/** A merged student goes on with this worksheet, and with each concept's longest run on any of theirs. */
export interface RunsCarried {
  readonly type: 'runs-carried';
  readonly assignment: number;
  readonly person: Person;
  readonly carried: NonNullable<Worksheet['carried']>;
}

export interface AttemptsDeclaration {
  state: {
    /** By the code of the room that each is played in. */
    readonly attempts: ReadonlyMap<string, Attempt>;
    /** The rooms of the attempts, by assignment and person. Those of deleted attempts stay listed. */
    readonly attemptRooms: ReadonlyMap<number, ReadonlyMap<Person, readonly string[]>>;
    /** The rooms of the attempts that have no result, each with its assignment. Those of deleted attempts stay listed. */
    readonly unscored: ReadonlyMap<string, number>;
    /** By assignment and person. */
    readonly worksheets: ReadonlyMap<number, ReadonlyMap<Person, Worksheet>>;
    /** By assignment, the people whose work dates from release 0.3.0 or before, and counts as it did then. */
    readonly earlierWork: ReadonlyMap<number, ReadonlyMap<Person, true>>;
    /** The number of people who ever began an attempt or a worksheet. It determines the next pseudonym. */
    readonly personCount: number;
  };
  internalCommands:
    | (AttemptStart & {
        readonly type: 'attempt';
        readonly token: string;
        readonly room: string;
      })
    | { readonly type: 'score'; readonly room: string; readonly result: LessonResult }
    /** Does nothing if the person has a worksheet. */
    | (WorksheetStart &
        WorkTerms & {
          readonly type: 'begin-worksheet';
          /** The class expects this student, so a full assignment still takes them. */
          readonly isExpected?: boolean;
        })
    | RunsCarried
    | HomeworkRestarted;
  events:
    | (EarlierStart & {
        readonly type: 'attempted';
        readonly lesson?: string;
        readonly assignment: number;
        readonly person: Person;
        readonly token: string;
        readonly room: string;
        readonly role: LessonRole;
        readonly at: number;
        /** Only in logs of earlier releases: it played a version-1 lesson in place of the built-in one. */
        readonly scripted?: true;
        /** Only the assignment's first scripted attempt carries the lesson. */
        readonly script?: Lesson;
      })
    | { readonly type: 'scored'; readonly room: string; readonly result: LessonResult }
    /** Earlier releases logged it again, with another `token`, whenever the worksheet was opened. */
    | (WorksheetStart & EarlierStart & { readonly type: 'worksheet-begun'; readonly token?: string })
    | RunsCarried
    /** `puzzle` is the id of any item of the worksheet. */
    | { readonly type: 'solved'; readonly assignment: number; readonly person: Person; readonly puzzle: PuzzleId }
    | HomeworkRestarted;
}

export interface DeadlinesDeclaration {
  state: {
    /** By assignment and person. */
    readonly overdue?: ReadonlyMap<number, ReadonlyMap<Person, Overdue>> | undefined;
  };
  /** Null restores the class's deadline. `seen`: the section's deadline as the sender saw it. */
  commands: {
    readonly type: 'set-section-deadline';
    readonly assignment: number;
    readonly section: Section;
    readonly until: number | null;
    readonly seen?: number | null;
  };
  events:
    | {
        readonly type: 'section-deadline-set';
        readonly assignment: number;
        readonly section: Section;
        readonly until: number | null;
      }
    /** Only release 0.12.0 logged `overdue`. Without it, the person works in time again, and all their work counts. */
    | { readonly type: 'overdue-set'; readonly assignment: number; readonly person: Person; readonly overdue?: Overdue }
    /** Only release 0.11.0 wrote this. It moved a deadline once, and `lapsed` has those that passed in a second outage. */
    | {
        readonly type: 'deadlines-passed';
        readonly assignment: number;
        readonly moves: readonly { readonly from: number; readonly to: number }[];
        readonly lapsed: readonly number[];
      };
}
