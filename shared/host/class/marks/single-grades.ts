/** The grades that an earlier release gave for a class's first meeting and its homework. The gradebook keeps them. */
import type { Grade, LegacyGrades } from '#shared/class/evidence/mark-pair.ts';
import type { MarksState } from '#shared/class/marks/types.ts';
import { assignmentIn, questionCount } from '#shared/class/homework/assignments.ts';
import { attemptsAt } from '#shared/class/homework/attempts.ts';
import { activityByGame } from './student-activity.ts';
import { isBetter, type LessonResult } from '#shared/learning/lessons/result.ts';
import { pollView } from '#shared/class/meetings/polls/polls.ts';
import { assignmentGrade, classGrade } from '#shared/class/marks/single-grade.ts';
import type { ActivityDeps } from '../base/deps.ts';

/** The grades that an earlier release showed for this class, from that release's games. Empty if none is finished. */
export async function legacyGradesOf(deps: ActivityDeps, state: MarksState): Promise<LegacyGrades> {
  const isOld = (session: string): boolean => !state.gradebook.games.has(session);
  const played = state.games.filter(({ session, assignment }) => assignment === undefined && isOld(session));
  const found = await activityByGame(
    deps,
    state,
    played.map(({ session }) => session),
  );
  const games = played.flatMap(({ session, round }) => {
    const activity = found[session] ?? null;
    return activity === null ? [] : [{ round, activity }];
  });
  if (games.length === 0) return {};
  const oldPolls = (state.polls ?? []).filter(({ moments }) =>
    Object.values(moments).every(({ session }) => isOld(session)),
  );
  const polls = oldPolls.map(pollView);
  const students = [...state.present.keys(), ...state.absent.keys(), ...state.left.keys()];
  return Object.fromEntries(students.map((student) => [student, classGrade(student, games, polls)]));
}

/** The grade of the best attempt under any of these pseudonyms. Null if there is no attempt. */
export function homeworkGrade(state: MarksState, number: number, pseudonyms: readonly string[]): Grade | null {
  const assignment = assignmentIn(state, number);
  const own = attemptsAt(state, number).filter(({ person }) => pseudonyms.includes(person));
  if (assignment === null || 'task' in assignment || own.length === 0) return null;
  const results = own.flatMap(({ result }) => result ?? []);
  const best = results.reduce<LessonResult | null>(
    (one, other) => (one === null || isBetter(other, one) ? other : one),
    null,
  );
  return assignmentGrade(results.length, best, questionCount(assignment.lesson), 0);
}
