import type { Outlined } from '../../engine/game/outline.ts';
import { NO_WORK, isUnanswered, quizId, workIn, type Evidence, type Scope, type Work } from '../evidence/evidence.ts';
import { contentsOf, ownTask, requiredStreakOf, type Task, type Worksheet } from '../homework/homework.ts';
import type { Marks, SittingResult } from '../evidence/mark-pair.ts';
import type { ClassState } from '../base/class.ts';
import { assignmentIn, hasSharedBlueprint, worksheetsAt } from '../homework/assignments.ts';
import { isGradedByTicket, schemeOf } from '../meetings/sittings.ts';
import { masterySum, resultOf, shareSum, tasksSum, type MarkSum } from '../evidence/mark-sums.ts';
import {
  attemptsSum,
  questionSetMarks,
  questionSetSum,
  marksOf,
  participationOf,
  ticketMarks,
} from '../evidence/work-marks.ts';
import { masteredIn, masteryOf, questionsLeft, type Mastery } from '../evidence/mastery.ts';
import { markedWork, withMissedWork } from '../meetings/participation/turnout.ts';
import { currentTraits } from '../meetings/agenda/step-traits.ts';

export function marksInScope(protocols: Outlined, state: ClassState, scope: Scope): Readonly<Record<string, Marks>> {
  const sheets = 'assignment' in scope ? worksheetsAt(state, scope.assignment) : [];
  const everyone = new Set([...sheets.map(({ person }) => person), ...workIn(state.portfolio, scope).keys()]);
  return Object.fromEntries([...everyone].map((who) => [who, studentMarksIn(protocols, state, scope, who)]));
}

export function hasMarksIn(state: ClassState, scope: Scope, who: string): boolean {
  const hasSheet = 'assignment' in scope && state.worksheets.get(scope.assignment)?.has(who) === true;
  return hasSheet || workIn(state.portfolio, scope).has(who);
}

/** One student's or person's marks, under the scope's rule. On a worksheet, the understanding mark is its grade. */
export function studentMarksIn(protocols: Outlined, state: ClassState, scope: Scope, who: string): Marks {
  const work = markedWork(state, scope, who);
  if ('meeting' in scope) return meetingMarks(protocols, state, scope.meeting, work);
  const assignment = assignmentIn(state, scope.assignment);
  const sheet = state.worksheets.get(scope.assignment)?.get(who);
  if (assignment === null || !('task' in assignment) || !sheet) return marksOf(protocols, work);
  const { uniform } = assignment;
  const task = ownTask(assignment.task, sheet.concepts);
  const { size, done: answered, right, grade } = worksheetScore(protocols, state, assignment.task, sheet);
  const mastery = masteryIn(task, work);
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
  state: ClassState,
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

/** A meeting keeps the mark with which it ended, so this leaves out any game that was marked only afterwards. */
function meetingSums(
  protocols: Outlined,
  state: ClassState,
  meeting: number,
  who: string,
  work: Work,
): readonly MarkSum[] {
  const final = state.term.ended[meeting - 1]?.marks[who]?.understanding;
  const marks = meetingMarks(protocols, state, meeting, work);
  const { graded, incomplete } = marks;
  if (graded && incomplete) return [{ kind: 'incomplete', answered: graded.answered, asked: graded.size, mark: 0 }];
  if (graded) return graded.size === 0 ? [] : [questionSetSum(graded, marks)];
  for (let { length } = work.evidence; length >= 0; length -= 1) {
    const sum = attemptsSum(protocols, work.evidence.slice(0, length));
    if (final === undefined || sum.mark === final) return [sum];
  }
  return [];
}

export function meetingMarks(protocols: Outlined, state: ClassState, meeting: number, work: Work = NO_WORK): Marks {
  if (!isGradedByTicket(state, meeting)) return marksOf(protocols, work);
  const size = state.term.ticketSizes[meeting] ?? 0;
  const counted = state.term.counted?.[meeting];
  const marks = ticketMarks(protocols, work, size, schemeOf(state, { meeting }));
  const counts = counted === undefined || (counted.ticket ?? marks.graded?.answered === size);
  if (counts) return marks;
  const ungraded = ticketMarks(protocols, work, 0, schemeOf(state, { meeting }));
  if (counted.ticket === false) return { ...ungraded, uncounted: 'unticked' };
  // A ticket that is still open may yet count for everyone.
  const isOpen = meeting === state.meeting && currentTraits(state.plan).ticket === 'open';
  return isOpen ? ungraded : { ...ungraded, uncounted: 'unfinished' };
}

/** Whether a student's work in the current sitting is all from activities that don't count, and so gives no marks. */
function isOnlyPractice(state: ClassState, { activities, evidence, excused }: Work): boolean {
  const { meeting, term } = state;
  const isPractice = (one: Evidence): boolean => {
    if (one.practice) return true;
    if (one.source.kind === 'move') return term.counted?.[meeting]?.game === false;
    // A ticket that was ruled out after closing leaves an unanswered question, which only the first marking scheme counts.
    return schemeOf(state, { meeting }).scheme !== undefined && isUnanswered(one);
  };
  const hasWork = evidence.length > 0 || excused !== undefined;
  return Object.keys(activities).length === 0 && hasWork && evidence.every(isPractice);
}

export function currentMarks(protocols: Outlined, state: ClassState): SittingResult['marks'] {
  const { meeting, term } = state;
  return Object.fromEntries(
    [...workIn(withMissedWork(state), { meeting })]
      .filter(([, work]) => !isOnlyPractice(state, work))
      .map(([student, work]) => {
        const { understanding, incomplete, partial, graded } = meetingMarks(protocols, state, meeting, work);
        const ungraded = term.counted?.[meeting] !== undefined && graded?.size === 0;
        const flags = { ...(incomplete && { incomplete }), ...(partial && { partial }), ...(ungraded && { ungraded }) };
        return [student, { ...participationOf(work), understanding, ...flags }];
      }),
  );
}

export function sittingResultsOf(protocols: Outlined, state: ClassState): readonly SittingResult[] {
  const { term } = state;
  return [...term.ended, { began: term.began, marks: currentMarks(protocols, state) }].map((meeting, i) =>
    isGradedByTicket(state, i + 1) ? { ...meeting, ticket: ticketStatus(state, i + 1, meeting) } : meeting,
  );
}

function ticketStatus(
  { term, plan, meeting }: ClassState,
  number: number,
  { marks }: SittingResult,
): Required<SittingResult>['ticket'] {
  const counts = (term.counted?.[number] ?? { ticket: number in term.ticketSizes }).ticket;
  if (counts === false) return 'none';
  if (number === meeting && currentTraits(plan).ticket === 'open') return 'open';
  if (counts) return 'closed';
  return Object.values(marks).every(({ ungraded }) => ungraded) ? 'none' : 'optional';
}

export interface WorksheetScore {
  /** The number of questions and items, and how many of them are answered or solved. */
  readonly size: number;
  readonly done: number;
  readonly right: number;
  /** From 0 to 100: the share of the items solved. All the questions together weigh as much as one item. */
  readonly grade: number;
}

export function worksheetScore(protocols: Outlined, state: ClassState, task: Task, sheet: Worksheet): WorksheetScore {
  const { size, done, right, grade } = scoreWithSums(protocols, state, task, sheet);
  return { size, done, right, grade };
}

/** Shelved questions have a grade, but no sums. */
type SummedScore = WorksheetScore & { readonly sums: readonly MarkSum[] };

function scoreWithSums(protocols: Outlined, state: ClassState, assigned: Task, sheet: Worksheet): SummedScore {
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

function masteryIn(task: Task, { evidence }: Work): Mastery | null {
  const inARow = requiredStreakOf(task);
  return inARow === undefined ? null : masteryOf(contentsOf(task).concepts, inARow, evidence);
}

function questionScore(protocols: Outlined, state: ClassState, task: Task, sheet: Worksheet): SummedScore {
  const { concepts, count: size } = contentsOf(task);
  if (size === 0) return { size, done: 0, right: 0, grade: 0, sums: [] };
  const scope = { assignment: sheet.assignment };
  const work = workIn(state.portfolio, scope).get(sheet.person) ?? NO_WORK;
  if (work.shelved) {
    const { answered: done, right, understanding: grade } = work.shelved;
    return { size: done, done, right, grade, sums: [] };
  }
  const schemed = schemeOf(state, scope);
  const { graded } = questionSetMarks(protocols, work, size, schemed);
  const { answered: done, right } = graded;
  const scored = (sums: readonly MarkSum[]): SummedScore => ({ size, done, right, grade: resultOf(sums), sums });
  const mastery = masteryIn(task, work);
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
