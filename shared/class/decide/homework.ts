/** Prepares homework, assigns it and changes its terms. */
import { subjectsAmong, type Outline } from '../../engine/game/outline.ts';
import { findProtocol } from '../../engine/game/protocol-id.ts';
import { lessonWith } from '../../learning/lessons/built-in.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import { allClassPuzzles } from '../../learning/puzzles/puzzles.ts';
import { allConcepts } from '../../learning/questions/concepts.ts';
import { solvableItems } from '../course-work.ts';
import { homeworkColumn } from '../marks/gradebook.ts';
import type { ClassCommand } from '../model/commands.ts';
import { done, refuse, type ClassDecision } from '../model/decision.ts';
import type { ClassEvent } from '../model/events.ts';
import {
  contentsOf,
  MOST_ASSIGNMENTS,
  withoutQuestions,
  type Draft,
  type DraftCommand,
  type Homework,
  type WrittenTask,
} from '../model/homework.ts';
import type { MeetingKey } from '../model/meetings.ts';
import { keyedOwn } from '../model/questions.ts';
import type { ClassState } from '../model/state.ts';
import { meetingProtocol, type ClassProtocols } from '../protocol.ts';
import { assignmentIn } from '../state/assignments.ts';
import { draftIn, homeworkCount } from '../state/drafts.ts';
import { findMeeting, meetingSummaries, positionIn } from '../state/meeting-list.ts';
import { decideMarking } from './marks.ts';
import type { Policy } from '../model/policy.ts';

export function decideDraft(protocols: ClassProtocols, state: ClassState, command: DraftCommand): ClassDecision {
  if (command.type === 'drop-draft')
    return draftIn(state, command.draft) ? done({ ...command, type: 'draft-dropped' }) : refuse('changed-meanwhile');
  const homework = inheriting(command.homework, draftIn(state, command.replaces));
  const checked = admit(protocols, state, homework, command.replaces);
  if (typeof checked === 'string') return refuse(checked);
  return done({ ...command, type: 'draft-saved', id: (state.lastDraft ?? 0) + 1, homework });
}

/** A draft keeps its meeting unless the command names one, and a deleted lesson lives on for as long as its draft names it. */
function inheriting<Next extends Draft>(next: Next, replaced: Draft | undefined): Next {
  const copy = replaced && 'copy' in replaced ? replaced.copy : undefined;
  return {
    ...(replaced?.meeting !== undefined && { meeting: replaced.meeting }),
    ...('lesson' in next && next.own && next.lesson === copy?.id && { copy }),
    ...next,
  };
}

/** The homework as students would get it, or the reason why the class can't have it. */
function admit(protocols: ClassProtocols, state: ClassState, draft: Draft, replaces: number | undefined) {
  if (replaces !== undefined && draftIn(state, replaces) === undefined) return 'changed-meanwhile';
  const homework = homeworkOf(protocols, state, draft);
  if (homework === null) return 'unknown-lesson';
  if (!isOffered(protocols, homework)) return 'not-offered';
  return replaces === undefined && homeworkCount(state) >= MOST_ASSIGNMENTS ? 'too-many-assignments' : homework;
}

export function assign(
  protocols: ClassProtocols,
  state: ClassState,
  command: Extract<ClassCommand, { type: 'assign' }>,
  { countedBy }: Policy,
): ClassDecision {
  const { title, until, records, leftOut = false, draft, scheme } = command;
  const whole = inheriting(command, draftIn(state, draft));
  const homework = admit(protocols, state, whole, draft);
  const { meeting = null } = whole;
  if (typeof homework === 'string') return refuse(homework);
  const assignment = state.assignments.length + 1;
  return done(
    ...(draft === undefined ? [] : [{ type: 'draft-dropped', draft } as const]),
    {
      type: 'assigned',
      assignment,
      ...homework,
      title,
      until,
      ...(records && { records }),
      ...(meeting !== null && { meeting }),
      ...(countedBy === 'instructor' && { required: true }),
      ...(scheme && { scheme }),
    },
    ...decideMarking(state.marking, { type: 'count-column', column: homeworkColumn(assignment), on: !leftOut }),
  );
}

export function setAssignment(
  state: ClassState,
  command: Extract<ClassCommand, { type: 'set-assignment' }>,
): ClassDecision {
  const current = assignmentIn(state, command.assignment);
  if (current === null) return refuse('unknown-assignment');
  const { assignment, seen = current } = command;
  const { open } = command.open === seen.open ? current : command;
  const { until } = command.until === seen.until ? current : command;
  if (current.until !== seen.until && current.until !== until) return refuse('changed-meanwhile');
  if (current.open === open && current.until === until) return done();
  return done({ type: 'assignment-set', assignment, open, until });
}

export function moveAssignment(
  state: ClassState,
  { assignment, meeting }: Extract<ClassCommand, { type: 'move-assignment' }>,
): ClassDecision {
  const current = assignmentIn(state, assignment);
  if (current === null) return refuse('unknown-assignment');
  if (meeting !== null && findMeeting(meetingSummaries(state), meeting) === undefined) return refuse('unknown-meeting');
  return (current.meeting ?? null) === meeting ? done() : done({ type: 'assignment-moved', assignment, meeting });
}

/** Gives each of two meetings the other's homework. A draft keeps its id, because what it says hasn't changed. */
export function swapHomework(state: ClassState, one: MeetingKey, other: MeetingKey): readonly ClassEvent[] {
  const meetings = meetingSummaries(state);
  const targets = new Map([
    [positionIn(meetings, one), other],
    [positionIn(meetings, other), one],
  ]);
  const targetOf = ({ meeting }: Pick<Draft, 'meeting'>) => targets.get(positionIn(meetings, meeting));
  const drafts = (state.drafts ?? []).filter(({ homework }) => targetOf(homework) !== undefined);
  return [
    ...state.assignments.flatMap((terms, i): ClassEvent[] => {
      const meeting = targetOf(terms);
      return meeting === undefined ? [] : [{ type: 'assignment-moved', assignment: i + 1, meeting }];
    }),
    ...drafts.map(({ id, homework }): ClassEvent => ({
      type: 'draft-saved',
      id,
      replaces: id,
      homework: { ...homework, meeting: targetOf(homework) ?? null },
    })),
  ];
}

/** A request may name the concepts, puzzles or lesson of a protocol that only rooms can play. */
function isOffered(protocols: ClassProtocols, homework: Homework): boolean {
  if ('lesson' in homework) return findProtocol(subjectsAmong(protocols), homework.lesson) !== undefined;
  const { items, concepts } = contentsOf(homework.task);
  const offered = homework.task.kind === 'puzzles' ? allClassPuzzles(protocols) : solvableItems(protocols);
  return items.every((id) => offered.includes(id)) && concepts.every((one) => allConcepts(protocols).includes(one));
}

function taskToAssign(outline: Outline, task: WrittenTask): Homework {
  if (task.kind !== 'own') return { task, uniform: true };
  const questions = task.questions.map((question) => keyedOwn(outline, question));
  return { task: withoutQuestions(task), questions, uniform: true };
}

/** Null if there is no such lesson. */
export function homeworkOf(
  protocols: ClassProtocols,
  state: ClassState,
  draft: Draft & { readonly script?: Lesson | undefined },
): Homework | null {
  if ('task' in draft) return taskToAssign(meetingProtocol(protocols, state).outline, draft.task);
  const { lesson: id, own, copy, script } = draft;
  const lesson = own ? (state.lessons.get(id) ?? copy) : (script ?? lessonWith(protocols, id));
  return lesson ? { lesson, own } : null;
}
