/** Summarizes an assignment's attempts: each person's best attempt, and the rules broken. */
import { isBetter } from '../../../shared/class/grade.ts';
import type { RuleId } from '../../../shared/protocols.ts';
import type { LessonAssignmentView, AttemptView } from '../../../shared/wire/class-view.ts';

/** Each person's best attempt, or the earliest of equals. Ignores unfinished attempts. */
export function bestAttempts(attempts: readonly AttemptView[]): ReadonlySet<AttemptView> {
  const best = new Map<string, AttemptView>();
  for (const attempt of attempts) {
    const { person, result } = attempt;
    const before = best.get(person)?.result ?? null;
    if (result !== null && (before === null || isBetter(result, before))) best.set(person, attempt);
  }
  return new Set(best.values());
}

/** How many people have reached all goals in one game. */
export function peopleDone(attempts: readonly AttemptView[]): number {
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

/** Groups attempts by person, in order of each person's first attempt. */
export function byPerson(attempts: readonly AttemptView[]): readonly AttemptView[] {
  const people = [...new Set(attempts.map(({ person }) => person))];
  return people.flatMap((person) => attempts.filter((attempt) => attempt.person === person));
}
