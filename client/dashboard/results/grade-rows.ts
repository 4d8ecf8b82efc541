/** One row for each student, in order of their names: those of the roster, and whoever came besides. */
import { assignmentGrade, classGrade, type Grade, type GradedGame } from '../../../shared/class/grade.ts';
import { entryFinder, matchRoster, type RosterEntry } from '../../../shared/class/roster.ts';
import type { AssignmentView, AttemptView, DeskView } from '../../../shared/wire/class-view.ts';
import { bestAttempts } from './best-attempts.ts';

export interface GradeRow {
  /** Null once it is forgotten. */
  readonly name: string | null;
  readonly id: string | null;
  readonly email: string | null;
  readonly grade: Grade;
  /** There is a roster, and it has no line for them: their pseudonym. */
  readonly unlisted?: string;
}

export function classRows(
  { roster, students, asks }: Pick<DeskView, 'roster' | 'students' | 'asks'>,
  games: readonly GradedGame[],
): readonly GradeRow[] {
  const come = matchRoster(roster, students);
  const found = new Set(come.values());
  const listed = roster.map((entry) => ({
    ...entry,
    grade: classGrade(come.get(entry)?.student ?? null, games, asks),
  }));
  const others = students
    .filter((one) => !found.has(one))
    .map(({ student, name }) => ({ name, ...besides(roster, student), grade: classGrade(student, games, asks) }));
  return [...listed, ...others].toSorted(byName);
}

/** At home people write down who they are: a name, or what else the roster has of them. */
export function assignmentRows(
  roster: readonly RosterEntry[],
  { lesson }: Pick<AssignmentView, 'lesson'>,
  attempts: readonly AttemptView[],
): readonly GradeRow[] {
  const entryOf = entryFinder(roster, 'ids');
  const entries = new Map(attempts.map((one) => [one, entryOf(one.name)]));
  const gradeOf = (own: readonly AttemptView[]): Grade => {
    // Under two names somebody may have two best ones.
    const [best] = bestAttempts(own.map((attempt) => ({ ...attempt, person: '' })));
    const lasted = own.reduce((sum, { result }) => sum + (result?.lasted ?? 0), 0);
    return assignmentGrade(own.length, best?.result ?? null, lesson.questions, lasted);
  };
  const listed = roster.map((entry) => ({
    ...entry,
    grade: gradeOf(attempts.filter((one) => entries.get(one) === entry)),
  }));
  const strangers = attempts.filter((one) => entries.get(one) === null);
  const others = [...new Set(strangers.map(({ person }) => person))].map((person) => {
    const own = strangers.filter((one) => one.person === person);
    return { name: own[0]?.name ?? null, ...besides(roster, person), grade: gradeOf(own) };
  });
  return [...listed, ...others].toSorted(byName);
}

function besides(roster: readonly RosterEntry[], who: string): Omit<GradeRow, 'name' | 'grade'> {
  return { id: null, email: null, ...(roster.length > 0 ? { unlisted: who } : {}) };
}

/** Chinese names by their sound, as in any list of a class; nameless ones come last. */
const COLLATOR = new Intl.Collator(['zh-CN', 'en']);

function byName({ name: one }: GradeRow, { name: other }: GradeRow): number {
  if (one === null || other === null) return Number(one === null) - Number(other === null);
  return COLLATOR.compare(one, other);
}
