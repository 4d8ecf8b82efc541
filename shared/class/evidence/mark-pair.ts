/** A student's two marks, and what a class stores about the marks of its term. */
import type { Named } from '../../engine/game/protocol-id.ts';
import type { Concept } from '../../learning/questions/concepts.ts';
import type { Activity, Scope } from '../base/activities.ts';
import type { Student } from '../base/people.ts';
import type { KeyedOwn } from '../base/questions.ts';
import type { MarkKind, ColumnId } from '../base/columns.ts';

/**
 * The marking scheme of new work. Under it, a blank answer costs nothing, a latecomer has missed what came
 * earlier, and only those who are connected at the start are present. Wherever stored work lacks it, the first scheme
 * applies.
 */
export const MARKING_SCHEME = 2;

/** A command may name the first scheme, which is how a script can mark a whole term by the same rules. */
export interface SchemeChoice {
  readonly scheme?: 1 | typeof MARKING_SCHEME;
}

export function chosenScheme({ scheme = MARKING_SCHEME }: SchemeChoice): SchemeField {
  return scheme === MARKING_SCHEME ? { scheme } : {};
}

export interface SchemeField {
  readonly scheme?: typeof MARKING_SCHEME;
}

/** First attempts at one concept. Those that are neither right, wrong nor helped were left unanswered. */
export interface ConceptCount {
  readonly asked: number;
  readonly right: number;
  readonly wrong: number;
  readonly helped: number;
  /** How many of the right attempts were routine moves. Missing if none were. */
  readonly routine?: number;
}

export interface Marks extends SchemeField {
  /** From 0 to 100: the share of the offered activities that the student took part in. */
  readonly participation: number;
  /** Every activity is excused, so the participation mark is left blank. */
  readonly allExcused?: true;
  /** From 0 to 100. It is 0 if the student was asked nothing. */
  readonly understanding: number;
  /** The student gave too few answers in the exit ticket. Their understanding is then 0. */
  readonly incomplete?: true;
  /** They gave only a few answers. These earn their mark, but a ticket in a later sitting replaces it. */
  readonly partial?: true;
  /**
   * The graded questions, from which alone the understanding mark comes. `size` is 0 in a meeting without a ticket, and in
   * homework with `inARow` it is the number asked so far.
   * Missing where every attempt counts: in a lesson, and in the meetings and homework of earlier releases.
   */
  readonly graded?: { readonly size: number; readonly answered: number; readonly right: number };
  /** The mastered concepts, in homework with `inARow`. The understanding mark is their share of all its concepts. */
  readonly mastered?: readonly Concept[];
  /** Why the meeting's exit ticket gives this student no mark: the instructor said so, or it counts only if finished. */
  readonly uncounted?: 'unticked' | 'unfinished';
  /**
   * Only in what a student is sent, while the keys of the exit ticket wait. `understanding` is then 0, and the instructor's
   * questions count only in `graded.answered`.
   */
  readonly sealed?: true;
  readonly activities: { readonly done: number; readonly offered: number };
  /** Only the concepts that the student was asked about. */
  readonly byConcept: Readonly<Partial<Record<Concept, ConceptCount>>>;
}

/** Marks as a page gets them. */
export interface DiagnosedMarks extends Marks {
  /** The concepts on which the student needs work in that week, worst first. */
  readonly weakest: readonly Concept[];
}

export type Participation = Pick<Marks, 'participation' | 'allExcused'>;

export type MarkPair = Pick<Marks, keyof Participation | 'understanding' | 'incomplete' | 'partial'> & {
  /** No exit ticket counts for this student. Only in the meetings of `Term.counted`. */
  readonly ungraded?: true;
};

/** The limit on uploaded columns, including removed ones. */
export const MAX_UPLOADS = 100;
export const LONGEST_COLUMN_TITLE = 60;
export const HIGHEST_WEIGHT = 100;

/** An uploaded mark with a bonus may be above 100. Anything higher than this is a slip, or has the wrong scale. */
export const HIGHEST_BONUS = 200;

export interface UploadSettings {
  readonly title: string;
  /** Its weight in the average, where a meeting or a homework has 1. */
  readonly weight: number;
  /** If false, a student without a mark has a blank. */
  readonly missingIsZero: boolean;
  /** What its points are out of, or else 100. Its marks are percentages. */
  readonly outOf?: number;
}

/** The heading of a column of uploaded marks. A removed one stays as `gone`, so that its id is never reused. */
export interface UploadHeading extends UploadSettings {
  readonly id: ColumnId;
  readonly gone?: true;
}

export interface GradebookState {
  /** The games that count, by session. Games that an earlier release began are missing, and keep their old grades. */
  readonly games: ReadonlyMap<string, { readonly scope: Scope; readonly marked: boolean }>;
  readonly gradeBy: MarkKind;
  readonly leftOut: readonly ColumnId[];
  readonly uploads?: readonly UploadHeading[];
  /** Increases whenever evidence is stored, so that a page can tell when to fetch the marks again. */
  readonly changes: number;
}

export const NEW_GRADEBOOK_STATE: GradebookState = {
  games: new Map(),
  gradeBy: 'understanding',
  leftOut: [],
  changes: 0,
};

export function uploadsIn({ uploads = [] }: GradebookState): readonly UploadHeading[] {
  return uploads.filter(({ gone }) => !gone);
}

export interface SittingResult extends Named {
  /** When its first step was taken, in milliseconds since 1970. Null if none was. */
  readonly began: number | null;
  /** Only the students who were offered something to do. */
  readonly marks: Readonly<Record<Student, MarkPair>>;
  /** Those who were there at its end, but have no marks. Earlier releases didn't record them. */
  readonly unmarked?: readonly Student[];
  /**
   * `none`: no exit ticket counts, so the meeting gives no understanding marks. `open`: the class is at that step.
   * `optional`: the class moved on at once, so only those who finished it are marked.
   * Missing if the meeting began under an earlier release, whose marks also count moves and votes.
   */
  readonly ticket?: 'none' | 'open' | 'optional' | 'closed';
}

/**
 * `absent`: never came, or never tried. `unseated`: had no seat in any game. `open`: has finished no attempt. `idle`: did
 * nothing. All but the last one have a grade of 0.
 */
export type GradeStanding = 'absent' | 'unseated' | 'open' | 'idle' | 'active';

/** One part of a grade: `count` out of `all`, and the points earned. For `rules`, `count` is the broken rules. */
export interface GradePart {
  readonly what: 'part' | 'answers' | 'rules' | 'goals';
  readonly count: number;
  readonly all: number;
  readonly points: number;
}

export interface Grade {
  readonly standing: GradeStanding;
  /** The sum of its parts, as they are shown. */
  readonly grade: number;
  readonly parts: readonly GradePart[];
  /** Milliseconds of game time. */
  readonly lasted: number;
}

export type LegacyGrades = Readonly<Record<Student, Grade>>;

export interface Term {
  /** The meetings that have ended, with their marks as they stood then. */
  readonly ended: readonly SittingResult[];
  readonly began: SittingResult['began'];
  /** Null until they are stored: when that meeting ends, or before one of the class's games is deleted. */
  readonly legacyGrades: LegacyGrades | null;
  /** The first meeting that is graded by its exit ticket. Null while the class is still under an earlier release's rule. */
  readonly ticketsFrom: number | null;
  /** The number of questions in each meeting's ticket. The first answer fixes it, whatever happens to the agenda. */
  readonly ticketSizes: Readonly<Record<number, number>>;
  /** The instructor's questions among those, fixed at the same moment. A meeting without any is missing. */
  readonly ticketQuestions: Readonly<Record<number, readonly KeyedOwn[]>>;
  /** The concepts that the agenda named for the ticket, also fixed by the first answer. */
  readonly ticketConcepts?: Readonly<Record<number, readonly Concept[]>>;
  /**
   * By meeting, the activities that count or that the instructor has ruled out. A meeting is missing if an earlier release
   * began it. An activity then counts as soon as one student takes part.
   */
  readonly counted?: Readonly<Record<number, Readonly<Partial<Record<Activity, boolean>>>>>;
  /** By the meeting's number in the gradebook, because all its sittings are marked alike. */
  readonly schemes?: Readonly<Record<number, SchemeField>>;
}

export const NO_TERM: Term = {
  ended: [],
  began: null,
  legacyGrades: null,
  ticketsFrom: null,
  ticketSizes: {},
  ticketQuestions: {},
};
