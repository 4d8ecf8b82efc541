import type { Outlined } from '../../engine/game/outline.ts';
import { quizId } from '../evidence/evidence.ts';
import type { Scope } from '../base/activities.ts';
import { contentsOf, ownTask } from '../homework/homework.ts';
import type { Marks, SchemeField } from '../evidence/mark-pair.ts';
import { assignmentIn, assignmentScheme } from '../homework/assignments.ts';
import { sittingScheme } from '../meetings/sittings.ts';
import type { MarkSum } from '../evidence/mark-sums.ts';
import { attemptsSum, marksOf } from '../evidence/work-marks.ts';
import { masteredIn } from '../evidence/mastery.ts';
import { markedWork } from '../meetings/participation/turnout.ts';
import { meetingSums, meetingMarks } from '../meetings/sitting-marks.ts';
import { worksheetScore, scoreWithSums, masteryIn } from '../homework/worksheet-score.ts';
import type { MarksState } from './types.ts';

/** The marking scheme of a sitting or an assignment, as a field to pass on. */
export function schemeOf(state: MarksState, scope: Scope): SchemeField {
  return 'meeting' in scope ? sittingScheme(state, scope.meeting) : assignmentScheme(state, scope.assignment);
}

/** One student's or person's marks, under the scope's rule. On a worksheet, the understanding mark is its grade. */
export function studentMarksIn(protocols: Outlined, state: MarksState, scope: Scope, who: string): Marks {
  const work = markedWork(state, scope, who);
  if ('meeting' in scope) return meetingMarks(protocols, state, scope.meeting, work);
  const assignment = assignmentIn(state, scope.assignment);
  const sheet = state.worksheets.get(scope.assignment)?.get(who);
  if (assignment === null || !('task' in assignment) || !sheet) return marksOf(protocols, work);
  const { uniform } = assignment;
  const task = ownTask(assignment.task, sheet.concepts);
  const { size, done: answered, right, grade } = worksheetScore(protocols, state, assignment.task, sheet);
  const mastery = masteryIn(task, sheet, work);
  const isGraded = uniform && contentsOf(task).items.length === 0;
  // Homework until it is mastered has no set size, so it is the questions that have been asked.
  const posed = state.quizzes.get(quizId({ purpose: 'homework', scope, who })) ?? [];
  const asked = mastery ? Math.max(answered, posed.length) : size;
  return {
    ...marksOf(protocols, work),
    ...schemeOf(state, scope),
    understanding: grade,
    ...(isGraded && { graded: { size: asked, answered, right } }),
    ...(mastery && { mastered: masteredIn(mastery) }),
  };
}

/** How the understanding mark of `studentMarksIn` is worked out. `state` must include the scope's shelved work. */
export function understandingSums(
  protocols: Outlined,
  state: MarksState,
  scope: Scope,
  who: string,
): readonly MarkSum[] {
  const work = markedWork(state, scope, who);
  if ('meeting' in scope) return meetingSums(protocols, state, scope.meeting, who, work);
  const assignment = assignmentIn(state, scope.assignment);
  const sheet = state.worksheets.get(scope.assignment)?.get(who);
  if (assignment === null || !('task' in assignment) || !sheet) return [attemptsSum(protocols, work.evidence)];
  return scoreWithSums(protocols, state, assignment.task, sheet).sums;
}
