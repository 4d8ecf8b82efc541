/** How far a worksheet has got, and its grade. */
import type { Outlined } from '../../engine/game/outline.ts';
import { NO_WORK, workIn, type Work } from '../evidence/evidence.ts';
import { contentsOf, ownTask, requiredStreakOf, type Task, type Worksheet } from './homework.ts';
import { hasSharedBlueprint, assignmentScheme } from './assignments.ts';
import { masterySum, resultOf, shareSum, tasksSum, type MarkSum } from '../evidence/mark-sums.ts';
import { attemptsSum, questionSetMarks, questionSetSum } from '../evidence/work-marks.ts';
import { masteredIn, masteryOf, questionsLeft, type Mastery } from '../evidence/mastery.ts';
import type { HomeworkState } from './types.ts';

export interface WorksheetScore {
  /** The number of questions and items, and how many of them are answered or solved. */
  readonly size: number;
  readonly done: number;
  readonly right: number;
  /** From 0 to 100: the share of the items solved. All the questions together weigh as much as one item. */
  readonly grade: number;
}

export function worksheetScore(
  protocols: Outlined,
  state: HomeworkState,
  task: Task,
  sheet: Worksheet,
): WorksheetScore {
  const { size, done, right, grade } = scoreWithSums(protocols, state, task, sheet);
  return { size, done, right, grade };
}

/** Shelved questions have a grade, but no sums. */
type SummedScore = WorksheetScore & { readonly sums: readonly MarkSum[] };

export function scoreWithSums(
  protocols: Outlined,
  state: HomeworkState,
  assigned: Task,
  sheet: Worksheet,
): SummedScore {
  const task = ownTask(assigned, sheet.concepts);
  const { items, count } = contentsOf(task);
  const quiz = questionScore(protocols, state, task, sheet);
  if (items.length === 0) return quiz;
  const solved = sheet.solved.length;
  const sum = tasksSum(solved, items.length, count === 0 ? null : quiz.grade);
  return {
    size: items.length + quiz.size,
    done: solved + quiz.done,
    right: solved + quiz.right,
    grade: sum.mark,
    sums: [...quiz.sums, sum],
  };
}

export function masteryIn(task: Task, { carried }: Worksheet, { evidence }: Work): Mastery | null {
  const inARow = requiredStreakOf(task);
  return inARow === undefined ? null : masteryOf(contentsOf(task).concepts, inARow, evidence, carried);
}

function questionScore(protocols: Outlined, state: HomeworkState, task: Task, sheet: Worksheet): SummedScore {
  const { concepts, count: size } = contentsOf(task);
  if (size === 0) return { size, done: 0, right: 0, grade: 0, sums: [] };
  const scope = { assignment: sheet.assignment };
  const work = workIn(state.portfolio, scope).get(sheet.person) ?? NO_WORK;
  if (work.shelved) {
    const { answered: done, right, understanding: grade } = work.shelved;
    return { size: done, done, right, grade, sums: [] };
  }
  const schemed = assignmentScheme(state, sheet.assignment);
  const { graded } = questionSetMarks(protocols, work, size, schemed);
  const { answered: done, right } = graded;
  const scored = (sums: readonly MarkSum[]): SummedScore => ({ size, done, right, grade: resultOf(sums), sums });
  const mastery = masteryIn(task, sheet, work);
  if (mastery !== null)
    return {
      ...scored([masterySum(masteredIn(mastery).length, concepts.length)]),
      size: done + questionsLeft(mastery),
    };
  if (hasSharedBlueprint(state, sheet.assignment)) return scored([questionSetSum(graded, schemed)]);
  // Earlier releases took the mean of the concepts, times the share of the set that was answered.
  const mean = attemptsSum(protocols, work.evidence);
  return scored([mean, shareSum(mean.mark, done, size)]);
}
