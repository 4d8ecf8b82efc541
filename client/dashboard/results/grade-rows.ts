/** One row per student, sorted by name: all roster entries, plus students who are not on the roster. */
import { assignmentGrade, classGrade, type Grade, type GradedGame, type Part } from '../../../shared/class/grade.ts';
import { indexRoster, matchRoster, whichStudent, type StudentKey } from '../../../shared/class/identify.ts';
import type { MarkKind, Marks } from '../../../shared/class/marks.ts';
import type { Identifiers, RosterEntry } from '../../../shared/class/roster.ts';
import type { LessonAssignmentView, AttemptView, DeskView, WorksheetResult } from '../../../shared/wire/class-view.ts';
import { ALL_CONCEPTS, type Concept } from '../../../shared/questions/concepts.ts';
import type { MarksView } from '../../../shared/wire/marks-view.ts';
import { bestAttempts } from './best-attempts.ts';

export interface GradeRow extends Identifiers {
  /** Null after the name is deleted. */
  readonly name: string | null;
  /** Set only for a student on the roster. */
  readonly key?: StudentKey;
  /** The pseudonyms whose work belongs in this row. */
  readonly who: readonly string[];
  readonly grade: Grade;
  /** Missing if the student was offered nothing. */
  readonly marks?: Marks;
  /** The student's pseudonym. Set only if there is a roster and the student is not on it. */
  readonly unlisted?: string;
}

export function classRows(
  { roster, students, asks }: Pick<DeskView, 'roster' | 'asks'> & { readonly students: DeskView['absent'] },
  games: readonly GradedGame[],
): readonly GradeRow[] {
  const index = indexRoster(roster);
  const come = matchRoster(index, students);
  const found = new Set(come.values());
  const listed = [...index.byKey].map(([key, entry]) => ({
    ...entry,
    key,
    who: [come.get(entry)?.student ?? []].flat(),
    grade: classGrade(come.get(entry)?.student ?? null, games, asks),
  }));
  const others = students
    .filter((one) => !found.has(one))
    .map(({ student, name }) => ({ name, ...besides(roster, student), grade: classGrade(student, games, asks) }));
  return [...listed, ...others].toSorted(byName);
}

export function assignmentRows(
  roster: readonly RosterEntry[],
  { lesson }: Pick<LessonAssignmentView, 'lesson'>,
  attempts: readonly AttemptView[],
): readonly GradeRow[] {
  const gradeOf = (own: readonly AttemptView[]): Grade => {
    // A student who used two names may have two best attempts.
    const [best] = bestAttempts(own.map((attempt) => ({ ...attempt, person: '' })));
    const lasted = own.reduce((sum, { result }) => sum + (result?.lasted ?? 0), 0);
    return assignmentGrade(own.length, best?.result ?? null, lesson.questions, lasted);
  };
  return homeworkRows(roster, attempts, gradeOf);
}

/** `what`: the part that counts right answers or solved puzzles. Under two names, the first worksheet counts. */
export function worksheetRows(
  roster: readonly RosterEntry[],
  what: Part['what'],
  sheets: readonly WorksheetResult[],
): readonly GradeRow[] {
  return homeworkRows(roster, sheets, ([sheet]) => {
    const { grade = 0, right = 0, size = 0, done = 0 } = sheet ?? {};
    const standing = sheet === undefined ? 'absent' : done === 0 ? 'idle' : 'active';
    return { standing, grade, parts: [{ what, count: right, all: size, points: grade }], lasted: 0 };
  });
}

/** A roster entry collects the work of everyone who is matched to it. */
function homeworkRows<Try extends Pick<AttemptView, 'person' | 'name' | 'key'>>(
  roster: readonly RosterEntry[],
  attempts: readonly Try[],
  gradeOf: (own: readonly Try[]) => Grade,
): readonly GradeRow[] {
  const index = indexRoster(roster);
  const entries = new Map(attempts.map((one) => [one, whichStudent(index, one)]));
  const listed = [...index.byKey].map(([key, entry]) => ({
    ...entry,
    key,
    who: attempts.filter((one) => entries.get(one) === entry).map(({ person }) => person),
    grade: gradeOf(attempts.filter((one) => entries.get(one) === entry)),
  }));
  const strangers = attempts.filter((one) => entries.get(one) === null);
  const others = [...new Set(strangers.map(({ person }) => person))].map((person) => {
    const own = strangers.filter((one) => one.person === person);
    return { name: own[0]?.name ?? null, ...besides(roster, person), grade: gradeOf(own) };
  });
  return [...listed, ...others].toSorted(byName);
}

/** Adds the marks, and makes the chosen one the grade. Grades that an earlier release gave stay as they are. */
export function withMarks(
  rows: readonly GradeRow[],
  { marks: all, legacy, grades }: MarksView,
  gradeBy: MarkKind,
): readonly GradeRow[] {
  return rows.map((given) => {
    const row = { ...given, grade: grades?.[given.who[0] ?? ''] ?? given.grade };
    // A student who used two names is marked on the first that shows anything.
    const who =
      row.who.find((one) => Object.keys(all[one]?.byConcept ?? {}).length > 0) ?? row.who.find((one) => one in all);
    const marks = who === undefined ? undefined : all[who];
    if (who === undefined || marks === undefined) return legacy ? row : { ...row, grade: { ...row.grade, grade: 0 } };
    const standing = marks.activities.done > 0 ? 'active' : 'idle';
    return { ...row, who: [who], marks, grade: legacy ? row.grade : { ...row.grade, grade: marks[gradeBy], standing } };
  });
}

/** The concept that is the weakest of the most students. Null if nobody missed anything. */
export function classWeakest(rows: readonly GradeRow[]): { readonly concept: Concept; readonly count: number } | null {
  const counts = ALL_CONCEPTS.map((concept) => ({
    concept,
    count: rows.filter(({ marks }) => marks?.weakest.includes(concept)).length,
  }));
  const most = counts.reduce((best, one) => (one.count > best.count ? one : best));
  return most.count === 0 ? null : most;
}

function besides(roster: readonly RosterEntry[], who: string): Omit<GradeRow, 'name' | 'grade'> {
  return { who: [who], id: null, email: null, username: null, ...(roster.length > 0 ? { unlisted: who } : {}) };
}

/** Sorts Chinese names by pronunciation, as class lists do. Rows without a name come last. */
const COLLATOR = new Intl.Collator(['zh-CN', 'en'], { numeric: true });

export function byName({ name: one }: Pick<GradeRow, 'name'>, { name: other }: Pick<GradeRow, 'name'>): number {
  if (one === null || other === null) return Number(one === null) - Number(other === null);
  return COLLATOR.compare(one, other);
}
