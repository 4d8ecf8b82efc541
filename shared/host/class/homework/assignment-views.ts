import { homeworkOf } from '#shared/class/homework/assignments-part.ts';
import type { ClassProtocols } from '#shared/class/base/protocol.ts';
import { assignmentIn, questionCount } from '#shared/class/homework/assignments.ts';
import { conceptsFor, isAssignedTo } from '#shared/class/homework/assignees.ts';
import { attemptsAt, worksheetsAt } from '#shared/class/homework/attempts.ts';
import { deadlineFor, isOpenForAnySection, isOpenForStudent, extensionOf } from '#shared/class/homework/deadlines.ts';
import { ownTask, type Assignment, type Homework, type WorkTerms } from '#shared/class/homework/homework.ts';
import { isPostponed } from '#shared/class/base/clock-gaps.ts';
import { scopeKey } from '#shared/class/evidence/evidence.ts';
import { homeworkColumnId } from '#shared/class/base/columns.ts';
import { memo } from '#shared/class/base/collections.ts';
import type { StudentRecord } from '#shared/class/people/records/records.ts';
import { findClassGame } from '#shared/class/meetings/rooms/games.ts';
import type { HomeworkState } from '#shared/class/homework/types.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { forPlayers } from '#shared/learning/lessons/for-players.ts';
import { examOf, type Lesson } from '#shared/learning/lessons/lesson.ts';
import { worksheetScore } from '#shared/class/homework/worksheet-score.ts';
import type {
  AssignmentCard,
  AssignmentView,
  DeadlineView,
  HomeworkDraftView,
  AttemptView,
  LessonAssignmentView,
  OpenHomework,
  WorksheetResult,
} from '#shared/wire/class-view.ts';
import type { Section } from '#shared/class/base/sections.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { countedHomework } from '#shared/class/homework/counted-homework.ts';

interface NamedClass {
  readonly state: HomeworkState;
  readonly personalData: { readonly participant: (who: string) => Pick<AttemptView, 'name' | 'record' | 'key'> };
}

const VIEWS = memo<AssignmentView>();

/** `known`: views of this same state, cached in its snapshot. They avoid reading all the homework just to count it. */
export function assignmentViews(
  protocols: Outlined,
  state: HomeworkState,
  known: readonly AssignmentView[] = [],
): readonly AssignmentView[] {
  return state.assignments.flatMap((assignment, i) => {
    if (assignment.gone) return [];
    const work = 'task' in assignment ? state.portfolio.get(scopeKey({ assignment: i + 1 })) : state.attempts;
    return VIEWS(
      [assignment, i, state.worksheets.get(i + 1), work],
      () => known.find((one) => one.assignment === i + 1) ?? assignmentView(protocols, state, assignment, i + 1),
    );
  });
}

function assignmentView(
  protocols: Outlined,
  state: HomeworkState,
  assignment: Assignment,
  number: number,
): AssignmentView {
  const { title, until, open, records, deadlines, moved = [], lapsed = [], meeting = null } = assignment;
  const postponed = open ? moved.filter((one) => isPostponed(one, deadlineFor(assignment, one.section))) : [];
  const terms = {
    assignment: number,
    title,
    until,
    open,
    ...(records && { records }),
    ...(deadlines && { deadlines }),
    ...(postponed.length > 0 && { movedTo: Math.max(...postponed.map((one) => one.until)) }),
    ...(lapsed.length > 0 && { lapsed: true as const }),
    ...(meeting !== null && { meeting }),
  };
  if ('task' in assignment) {
    const { task } = assignment;
    const scores = worksheetsAt(state, number).map((sheet) => worksheetScore(protocols, state, task, sheet));
    const scored = scores.filter(({ done, size }) => done === size).length;
    return { ...terms, task, attempts: scores.length, scored, done: scores.reduce((sum, { done }) => sum + done, 0) };
  }
  const { lesson } = assignment;
  const attempts = attemptsAt(state, number);
  return {
    ...terms,
    lesson: summaryOf(lesson),
    attempts: attempts.length,
    scored: attempts.filter(({ result }) => result !== null).length,
  };
}

function summaryOf(lesson: Lesson): LessonAssignmentView['lesson'] {
  return { id: lesson.id, title: lesson.title, goals: lesson.goals, questions: questionCount(lesson) };
}

export function assignmentCard(
  state: HomeworkState,
  number: number,
  assignment: Assignment,
  deadline: DeadlineView,
  reader: StudentRecord | null,
): AssignmentCard {
  return {
    assignment: number,
    title: assignment.title,
    ...deadline,
    ...leftOutIn(state, number),
    ...('task' in assignment
      ? { task: ownTask(assignment.task, conceptsFor(state, number, reader)) }
      : lessonCard(assignment.lesson)),
  };
}

export function deadlineView(
  assignment: Assignment,
  now: number,
  { extension, section = null }: WorkTerms,
): DeadlineView {
  return {
    until: deadlineOf(assignment, extension, section),
    open: isOpenForStudent(assignment, now, extension, section),
    now,
  };
}

export function lessonCard(lesson: Lesson) {
  // The plot stays secret, but the lesson's picture needs to know who is in it.
  const cast = lesson.scene !== undefined && 'officers' in lesson.scene && { officers: lesson.scene.officers };
  return { lesson: { ...forPlayers(examOf(lesson)), ...cast }, seats: lesson.seats };
}

function leftOutIn({ gradebook }: HomeworkState, number: number): Pick<AssignmentCard, 'leftOut'> {
  return gradebook.leftOut.includes(homeworkColumnId(number)) ? { leftOut: true } : {};
}

/** An extension never shortens a student's time. */
function deadlineOf(assignment: Assignment, extension: number | undefined, section: Section | null): number | null {
  const until = deadlineFor(assignment, section);
  if (extension === undefined) return until;
  return assignment.open ? until && Math.max(until, extension) : extension;
}

export function openHomework(
  protocols: Outlined,
  state: HomeworkState,
  now: number,
  record: StudentRecord,
  section: Section | null,
): readonly OpenHomework[] {
  return state.assignments.flatMap((assignment, i) => {
    const { title, gone } = assignment;
    const extension = extensionOf(record, i + 1);
    if (gone || !isOpenForStudent(assignment, now, extension, section) || !isAssignedTo(state, i + 1, record))
      return [];
    const finished = countedHomework(protocols, state, i + 1, record).isFinished && ({ finished: true } as const);
    return [
      {
        assignment: i + 1,
        title,
        until: deadlineOf(assignment, extension, section),
        ...workOf(assignment, conceptsFor(state, i + 1, record)),
        ...finished,
        ...leftOutIn(state, i + 1),
      },
    ];
  });
}

/** What a visitor with only the class's code is offered. Their section is unknown, so a deadline must be everybody's. */
export function publicHomework(state: HomeworkState, now: number): readonly OpenHomework[] {
  return state.assignments.flatMap((assignment, i) => {
    const { title, gone, until, deadlines = [] } = assignment;
    if (gone || !isOpenForAnySection(assignment, now)) return [];
    return { assignment: i + 1, title, until: deadlines.length > 0 ? null : until, ...workOf(assignment) };
  });
}

const workOf = (homework: Homework, concepts?: readonly Concept[]) =>
  'task' in homework ? { task: ownTask(homework.task, concepts) } : { lesson: { title: homework.lesson.title } };

/** The worksheets in the order they started. Null unless the assignment has questions or puzzles. */
export function worksheetResults(
  protocols: Outlined,
  { state, personalData }: NamedClass,
  number: number,
): readonly WorksheetResult[] | null {
  const assignment = assignmentIn(state, number);
  if (assignment === null || !('task' in assignment)) return null;
  return worksheetsAt(state, number).map((sheet) => ({
    person: sheet.person,
    ...personalData.participant(sheet.person),
    begun: sheet.at,
    ...(assignment.task.kind === 'course' && { solved: sheet.solved }),
    ...worksheetScore(protocols, state, assignment.task, sheet),
  }));
}

/** The attempts in the order they started. Null if there is no such assignment. */
export function attemptViews({ state, personalData }: NamedClass, number: number): readonly AttemptView[] | null {
  const assignment = assignmentIn(state, number);
  if (assignment === null) return null;
  const script = 'task' in assignment ? undefined : assignment.script;
  return attemptsAt(state, number).map((attempt): AttemptView => ({
    person: attempt.person,
    ...personalData.participant(attempt.person),
    number: attempt.number,
    role: attempt.role,
    room: attempt.room,
    session: attempt.session,
    kept: attempt.session !== null && findClassGame(state, attempt.session) !== null,
    begun: attempt.at,
    result: attempt.result,
    ...(attempt.scripted && script && { lesson: summaryOf(script) }),
  }));
}

const DRAFTS = memo<readonly HomeworkDraftView[]>();

export function draftViews(protocols: ClassProtocols, state: HomeworkState): readonly HomeworkDraftView[] {
  const { drafts = [] } = state;
  return DRAFTS([drafts, state.lessons], () =>
    drafts.flatMap(({ id, homework: draft }) => {
      const homework = homeworkOf(protocols, state, draft);
      if (homework === null) return [];
      const { title, until, meeting = null } = draft;
      return { id, title, until, ...(meeting !== null && { meeting }), ...workOf(homework) };
    }),
  );
}
