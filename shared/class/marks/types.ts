/** The fields, commands and events of marks. There are few, because marks are computed from the subjects below. */
import type { RuleId } from '../../engine/game/verdict.ts';
import type { Decision } from '../base/decision.ts';
import type { HomeworkState, HomeworkEvent } from '../homework/types.ts';
import type { ClassPart, CommandContext } from '../base/part.ts';
import type { Student } from '../base/people.ts';
import type { Activity } from '../base/activities.ts';
import type { Participation, LegacyGrades, UploadHeading } from '../evidence/mark-pair.ts';
import type { MarkKind, ColumnId } from '../base/columns.ts';
import type { WorkEvent, ActivityCounted, BattleScored, Correction } from '../evidence/evidence.ts';
import type { GameJudged } from '../meetings/rooms/types.ts';
import type { TryBegun } from '../evidence/tries.ts';
import type { Authorship } from '../people/team.ts';

export type MarksState = HomeworkState & AnswerKeysDeclaration['state'] & ProgressSheetsDeclaration['state'];
export type MarksEvent =
  | HomeworkEvent
  | GradebookDeclaration['events']
  | AnswerKeysDeclaration['events']
  | ProgressSheetsDeclaration['events'];
export type MarksCommand = GradebookDeclaration['commands'] | AnswerKeysDeclaration['commands'];
export type MarksInternalCommand = GradebookDeclaration['internalCommands'];
export type MarksDecision = Decision<MarksEvent>;
export type MarksPart<Declaration> = ClassPart<Declaration, MarksState, MarksEvent, MarksContext>;

export interface MarksContext extends CommandContext<MarksState, MarksEvent> {
  /** For `correct-key`: the class's state with that meeting's answers loaded from its shelf. */
  readonly recalled?: MarksState;
}

type MarksRecord =
  /** The instructor leaves a missed activity out of one student's participation, or counts it again. */
  | {
      readonly type: 'excused';
      readonly meeting: number;
      readonly who: Student;
      readonly activity: Activity;
      readonly on: boolean;
      /** The new mark, if the sitting has ended. Its work may be on a shelf, where the fold can't read it. */
      readonly mark?: Participation;
    }
  | { readonly type: 'legacy-graded'; readonly grades: LegacyGrades };

export interface GradebookDeclaration {
  commands: { readonly type: 'grade-by'; readonly mark: MarkKind };
  internalCommands:
    /** Stores what a finished game has shown. A game is marked only once. */
    | {
        readonly type: 'mark';
        readonly session: string;
        readonly found: readonly (WorkEvent | ActivityCounted | BattleScored | GameJudged | TryBegun)[];
      }
    | { readonly type: 'add-upload'; readonly title: string; readonly outOf?: number }
    | { readonly type: 'set-upload'; readonly column: ColumnId; readonly changes: Partial<Omit<UploadHeading, 'id'>> }
    | MarksRecord;
  events:
    | { readonly type: 'graded-by'; readonly mark: MarkKind }
    | { readonly type: 'upload-set'; readonly upload: UploadHeading }
    | { readonly type: 'marked'; readonly session: string }
    | MarksRecord;
}

export interface AnswerKeysDeclaration {
  state: {
    readonly keyCorrections?: readonly (Authorship & { readonly column: ColumnId })[];
  };
  commands:
    /** `seen`: the options that the sender saw counted as right. */
    Correction & { readonly type: 'correct-key'; readonly seen?: readonly string[] };
  events:
    /** `understanding`: the new marks of a meeting that has ended, whose answers may no longer be in the state. */
    Correction & { readonly type: 'key-corrected'; readonly understanding?: Readonly<Record<Student, number>> };
}

interface SheetLesson {
  /** How often the lesson was played to the end. */
  readonly times: number;
  /** The most goals reached in one game, out of `goals`. */
  readonly best: number;
  readonly goals: number;
  /** When all goals were first reached, in milliseconds since 1970. */
  readonly done?: number;
}

export interface ProgressSheet {
  /** By lesson id. */
  readonly lessons: Readonly<Record<string, SheetLesson>>;
  readonly mistakes: Readonly<Partial<Record<RuleId, number>>>;
}

export interface Sheets {
  /** By a pseudonymous key. `student` is null unless the student chose to be named. */
  readonly byKey: ReadonlyMap<string, { readonly sheet: ProgressSheet; readonly student: string | null }>;
  /** Increases whenever a sheet is uploaded, withdrawn or deleted. */
  readonly changes: number;
}

export interface ProgressSheetsDeclaration {
  state: { readonly progressSheets?: Sheets };
  events:
    | { readonly type: 'collecting'; readonly on: boolean }
    /** Replaces the student's previous sheet. Null withdraws it. */
    | {
        readonly type: 'handed-in';
        readonly key: string;
        readonly student: string | null;
        readonly sheet: ProgressSheet | null;
      }
    | { readonly type: 'sheets-dropped' };
}
