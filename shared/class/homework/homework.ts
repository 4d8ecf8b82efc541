/** Homework: a lesson, puzzles, questions or parts of the course that students do alone by a link. The server marks it. */
import type { LessonRole } from '../../learning/lessons/goals.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import type { LessonResult } from '../../learning/lessons/result.ts';
import type { PuzzleId } from '../../learning/puzzles/puzzles.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import type { SchemeField } from '../evidence/mark-pair.ts';
import type { MovedDeadline } from '../base/clock-gaps.ts';
import type { MeetingKey } from '../meetings/meeting.ts';
import type { Person, RecordId } from '../base/people.ts';
import type { InstructorQuestion, OwnQuestion, QuizCommand } from '../base/questions.ts';
import type { Section, SectionDeadline } from '../base/sections.ts';
import type { SolveCommand } from '../meetings/puzzles/puzzle-attempts.ts';
import type { GeneratorField } from '../../learning/questions/question.ts';
import type { CarriedRuns } from '../evidence/mastery.ts';
import type { TryStart } from '../evidence/tries.ts';
import type { Work } from '../evidence/evidence.ts';

/** Each assignment keeps a lesson of up to 12 KiB, and the class is held in memory. Drafts count too. */
export const MAX_ASSIGNMENTS = 40;
/** Ten for each student of the largest class. */
export const MAX_ATTEMPTS = 4000;
export const STREAK_LIMITS = { least: 2, most: 5 };

/** Homework that is done on a worksheet. Anybody with the link may see this description of it. */
export type Task =
  /** With `inARow`, each concept is asked until the student gets that many right in a row, and `count` is only for display. */
  | {
      readonly kind: 'questions';
      readonly concepts: readonly Concept[];
      readonly count: number;
      readonly inARow?: number;
    }
  | { readonly kind: 'puzzles'; readonly puzzles: readonly PuzzleId[] }
  /** The instructor's questions. `sealed`: students see no key and no mark while anybody may still answer. */
  | { readonly kind: 'own'; readonly count: number; readonly sealed: boolean }
  /** The ids of puzzles, lessons and workshop tasks, and an exam with one generated question on each concept. */
  | { readonly kind: 'course'; readonly items: readonly string[]; readonly concepts: readonly Concept[] };

export type TaskInput =
  | Exclude<Task, { kind: 'own' }>
  | { readonly kind: 'own'; readonly questions: readonly OwnQuestion[]; readonly sealed: boolean };

/** Homework that is prepared, but not assigned. It has no number or column, and students are sent nothing of it. */
export type HomeworkDraft<Time = number> = {
  readonly title: string | null;
  readonly until: Time | null;
  readonly leftOut?: boolean;
  /** The meeting that it follows. A command that leaves this out keeps the meeting of the draft that it replaces. */
  readonly meeting?: MeetingKey | null;
} & (
  | { readonly task: TaskInput }
  /** `copy` stands in for one of the class's own lessons that has been deleted. */
  | { readonly lesson: string; readonly own: boolean; readonly copy?: Lesson }
);

/** Every save gives a draft a new id, so a command that names an old one can't undo a colleague's edit. */
export interface SavedHomeworkDraft {
  readonly id: number;
  readonly homework: HomeworkDraft;
}

export const showsKeysAtOnce = (draft: HomeworkDraft): boolean =>
  'task' in draft && draft.task.kind === 'own' && !draft.task.sealed;

export function sealedDraft(draft: HomeworkDraft): HomeworkDraft {
  return 'task' in draft && draft.task.kind === 'own' ? { ...draft, task: { ...draft.task, sealed: true } } : draft;
}

export function withoutQuestions(task: TaskInput): Task {
  return task.kind === 'own' ? { kind: 'own', count: task.questions.length, sealed: task.sealed } : task;
}

export const requiredStreakOf = (task: Task): number | undefined =>
  task.kind === 'questions' ? task.inARow : undefined;

/** A student's share of practice that gives each student their own concepts. Any other task is the same for everybody. */
export function ownTask(task: Task, concepts: readonly Concept[] | undefined): Task {
  if (concepts === undefined || task.kind !== 'questions') return task;
  return { ...task, concepts, count: Math.ceil((task.count * concepts.length) / task.concepts.length) };
}

/** What a worksheet consists of: items to solve, and `count` questions, of which generated ones are on `concepts`. */
export function contentsOf(task: Task): { items: readonly string[]; concepts: readonly Concept[]; count: number } {
  switch (task.kind) {
    case 'questions':
      return { items: [], concepts: task.concepts, count: task.count };
    case 'puzzles':
      return { items: task.puzzles, concepts: [], count: 0 };
    case 'own':
      return { items: [], concepts: [], count: task.count };
    case 'course':
      return { items: task.items, concepts: task.concepts, count: task.concepts.length };
  }
}

export type Homework =
  | {
      /** A copy of the lesson when it was assigned, unaffected by later edits. It is played as an examination. */
      readonly lesson: Lesson;
      /** The lesson is the class's own, not a built-in one. */
      readonly own: boolean;
      /** The version-1 lesson of the same id, which marks the stored attempts that played it. */
      readonly script?: Lesson;
    }
  | {
      readonly task: Task;
      /** The questions of an `own` task, with their keys. They are kept out of `task`, because that is sent in views. */
      readonly questions?: readonly InstructorQuestion[];
      /** Everybody's questions follow one blueprint. Earlier releases chose and weighed them for each student. */
      readonly uniform?: true;
    };

export type Practice = readonly { readonly concept: Concept; readonly records: readonly RecordId[] }[];

export type Assignment = Homework & AssignmentTerms;

export interface AssignmentTerms extends SchemeField, GeneratorField {
  /** It follows the class's first meeting on its protocol. Only set with a `generator`. */
  readonly introductory?: true;
  readonly title: string | null;
  /** The deadline for starting an attempt or working on a worksheet, in milliseconds since 1970. */
  readonly until: number | null;
  readonly deadlines?: readonly SectionDeadline[];
  /** What gaps in the server's clock have done to the deadlines. The class's has no section. */
  readonly moved?: readonly (MovedDeadline & { readonly section: Section | null })[];
  /** The deadlines that release 0.11.0 let pass in an outage. Unfinished work counts only once the instructor has set the terms. */
  readonly lapsed?: readonly number[];
  readonly open: boolean;
  /** How often it has been opened again after being closed by hand. */
  readonly reopened?: number;
  /** The meeting that it follows, which may since have been removed. It affects no mark. */
  readonly meeting?: MeetingKey | null;
  /** The only students who get it. Missing if it is for the whole class. */
  readonly records?: readonly RecordId[];
  /** For each concept of its questions, those of its `records` who get that concept. Missing if they all get every one. */
  readonly practice?: Practice;
  /** It counts even if nobody does it. Missing if an earlier release assigned it. */
  readonly required?: true;
  /** The people whose work on it was deleted. A pseudonym determines its questions, so none of these may do it again. */
  readonly restarted?: readonly Person[];
  /** The assignment was removed. It and its results are hidden. */
  readonly gone: boolean;
}

/** The deadline that applies to a student. */
export interface WorkTerms {
  readonly extension?: number | undefined;
  readonly section?: Section | null;
}

/** What releases 0.11.0 and 0.12.0 logged about the device that began a piece of homework. */
export interface EarlierStart {
  /** The hash of its token. */
  readonly device?: string;
  /** `isChosen`: the assignment is for some students only, and the one under whose name it worked was among them. */
  readonly by?: Omit<TryStart, 'at'> & { readonly isChosen?: true };
}

export interface Attempt extends EarlierStart {
  readonly assignment: number;
  readonly person: Person;
  /** The number of this attempt among the person's attempts, from 1. */
  readonly number: number;
  /** What the attempt's room knows its player by. */
  readonly token: string;
  readonly room: string;
  readonly role: LessonRole;
  /** Milliseconds since 1970. */
  readonly at: number;
  /** It plays the assignment's `script`. */
  readonly scripted?: true;
  /** The built-in lesson that it plays for a worksheet. */
  readonly lesson?: string;
  /** Null until its game has begun. */
  readonly session: string | null;
  /** Null until the attempt is over. An abandoned attempt never gets a result. */
  readonly result: LessonResult | null;
}

export interface AttemptStart extends WorkTerms {
  /** It is the first attempt of a student whom the class expects, which a full assignment still takes. */
  readonly isExpected?: boolean;
  readonly assignment: number;
  readonly person: Person;
  readonly role: LessonRole;
  readonly at: number;
  readonly lesson?: string | undefined;
}

export interface Worksheet extends Pick<EarlierStart, 'by'> {
  readonly assignment: number;
  readonly person: Person;
  /** When it was begun, in milliseconds since 1970. */
  readonly at: number;
  /** The concepts that were chosen for this person, if the assignment has `practice`. */
  readonly concepts?: readonly Concept[] | undefined;
  /** The hashes of the tokens that earlier releases issued for it. */
  readonly tokens: readonly string[];
  /** The device that each token was issued to. Releases before 0.11.0 knew no devices. */
  readonly devices?: Readonly<Record<string, string>>;
  /** `from`: the people whose runs were carried over, each with the number of their answers then. */
  readonly carried?: CarriedRuns & { readonly from: Readonly<Record<Person, number>> };
  /** The ids of the puzzles, lessons and workshop tasks that the server has passed. */
  readonly solved: readonly string[];
}

export interface WorksheetStart {
  readonly assignment: number;
  readonly person: Person;
  readonly at: number;
  readonly concepts?: readonly Concept[] | undefined;
}

export interface SubmitDesign {
  readonly type: 'design';
  readonly item: string;
  readonly design: string;
}

export type WorksheetCommand = QuizCommand | SolveCommand | SubmitDesign;

/** Checking a design takes a search, so the server does that before the class decides. */
export type CheckedCommand = QuizCommand | SolveCommand | (SubmitDesign & { readonly passes: boolean });

/** Under release 0.12.0, an unknown device went on with homework after its student's time was up. This is what it had done until then. */
export interface Overdue {
  /** Milliseconds since 1970. All its work counts if the student gets an extension or a deadline beyond this. */
  readonly at: number;
  readonly section?: Section;
  readonly answers: number;
  readonly solved: number;
  readonly activities: Work['activities'];
}
