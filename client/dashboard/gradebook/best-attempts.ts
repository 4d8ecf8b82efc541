/** Summarizes an assignment's attempts: each student's best attempt, and the rules broken. */
import { isBetter } from '../../../shared/class/grade.ts';
import type { RuleId } from '../../../shared/protocols.ts';
import type { LessonAssignmentView, AttemptView } from '../../../shared/wire/class-view.ts';
import type { Students } from './students.ts';

/** An attempt with its student's record, which may hold the attempts of several pseudonyms. */
export type Attempt = AttemptView & { readonly student?: ReturnType<Students['get']> };

export function withStudents(attempts: readonly AttemptView[], students: Students): readonly Attempt[] {
  return attempts.map((attempt) => {
    const student = students.get(attempt.person);
    return student === undefined ? attempt : { ...attempt, name: student.name, student };
  });
}

export function ownerOf({ student, person }: Attempt): string {
  return student?.record ?? person;
}

/** Each student's best attempt, or the earliest of equals. Ignores unfinished attempts. */
export function bestAttempts(attempts: readonly Attempt[]): ReadonlySet<Attempt> {
  const best = new Map<string, Attempt>();
  for (const attempt of attempts) {
    const { result } = attempt;
    const before = best.get(ownerOf(attempt))?.result ?? null;
    if (result !== null && (before === null || isBetter(result, before))) best.set(ownerOf(attempt), attempt);
  }
  return new Set(best.values());
}

/** How many people have reached all goals in one game. */
export function peopleDone(attempts: readonly Attempt[]): number {
  return [...bestAttempts(attempts)].filter(({ result }) => result?.acted !== false && result?.goals.every(Boolean))
    .length;
}

/** Counts violations per rule, except for rules that the lesson asks the player to break. */
export function mistakesIn(
  { goals }: Pick<LessonAssignmentView['lesson'], 'goals'>,
  attempts: readonly AttemptView[],
): Readonly<Partial<Record<RuleId, number>>> {
  const asked = goals.flatMap((goal) => (goal.kind === 'break' ? [goal.rule] : []));
  const counts: Partial<Record<RuleId, number>> = {};
  for (const { rule, root } of attempts.flatMap(({ result }) => result?.broken ?? []))
    if (root && !asked.includes(rule)) counts[rule] = (counts[rule] ?? 0) + 1;
  return counts;
}

/** Groups attempts by student, in order of each student's first attempt. */
export function byPerson(attempts: readonly Attempt[]): readonly Attempt[] {
  return [...new Set(attempts.map(ownerOf))].flatMap((owner) => attempts.filter((one) => ownerOf(one) === owner));
}
