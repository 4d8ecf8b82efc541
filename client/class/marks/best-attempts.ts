import { isBetter } from '#shared/learning/lessons/result.ts';
import type { AttemptView } from '#shared/wire/class-view.ts';
import type { StudentsByAlias } from '../people/students.ts';

/** An attempt with its student's record, which may hold the attempts of several pseudonyms. */
export type OwnedAttempt = AttemptView & { readonly student?: ReturnType<StudentsByAlias['get']> };

export function withStudents(attempts: readonly AttemptView[], students: StudentsByAlias): readonly OwnedAttempt[] {
  return attempts.map((attempt) => {
    const student = students.get(attempt.person);
    return student === undefined ? attempt : { ...attempt, name: student.name, student };
  });
}

function ownerOf({ student, person }: OwnedAttempt): string {
  return student?.record ?? person;
}

/** Each student's best attempt, or the earliest of equals. Ignores unfinished attempts. */
export function bestAttempts(attempts: readonly OwnedAttempt[]): ReadonlySet<OwnedAttempt> {
  const best = new Map<string, OwnedAttempt>();
  for (const attempt of attempts) {
    const { result } = attempt;
    const before = best.get(ownerOf(attempt))?.result ?? null;
    if (result !== null && (before === null || isBetter(result, before))) best.set(ownerOf(attempt), attempt);
  }
  return new Set(best.values());
}
