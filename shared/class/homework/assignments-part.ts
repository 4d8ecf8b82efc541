/** Preparing homework, assigning it and changing its terms. */
import { selectableProtocols, type Outline } from '../../engine/game/outline.ts';
import { findProtocol } from '../../engine/game/protocol-id.ts';
import { findBuiltInLesson } from '../../learning/lessons/built-in.ts';
import { allClassPuzzles } from '../../learning/puzzles/puzzles.ts';
import { allConcepts, protocolOfTopic } from '../../learning/questions/concepts.ts';
import { solvableItems } from './course-work.ts';
import { homeworkColumnId } from '../base/columns.ts';
import { done, refuse } from '../base/decision.ts';
import type {
  HomeworkDecision,
  HomeworkPart,
  AssignmentsDeclaration,
  HomeworkEvent,
  HomeworkState,
  AssignCommand,
} from './types.ts';
import {
  contentsOf,
  MAX_ASSIGNMENTS,
  sealedDraft,
  showsKeysAtOnce,
  withoutQuestions,
  type HomeworkDraft,
  type Homework,
  type Practice,
  type SavedHomeworkDraft,
  type TaskInput,
} from './homework.ts';
import { chosenScheme } from '../evidence/mark-pair.ts';
import type { MeetingKey } from '../meetings/meeting.ts';
import { keyOwnQuestion } from '../base/questions.ts';
import type { ClassProtocols } from '../base/protocol.ts';
import { meetingProtocol } from '../meetings/sittings.ts';
import { assignmentIn, draftIn, homeworkCount, withTerms } from './assignments.ts';
import { findMeeting, isFirstMeetingOn, meetingSummaries, positionIn } from '../meetings/meeting-list.ts';
import { decideCountColumn } from '../evidence/portfolio.ts';
import { generatorField, newestGenerator } from '../../learning/questions/question.ts';

export const assignmentsPart: HomeworkPart<AssignmentsDeclaration> = {
  state: { assignments: [] },
  commands: {
    'save-draft'(state, command, { protocols }) {
      const homework = inheriting(command.homework, draftIn(state, command.replaces));
      const checked = admit(protocols, state, homework, command.replaces);
      if (typeof checked === 'string') return refuse(checked);
      return done(draftSaved({ id: (state.lastDraft ?? 0) + 1, homework }, command.replaces));
    },
    'drop-draft': (state, command) =>
      draftIn(state, command.draft) ? done({ ...command, type: 'draft-dropped' }) : refuse('changed-meanwhile'),
    assign(state, command, { protocols }) {
      const { title, until, practice, leftOut = false, draft } = command;
      const records = practice ? [...new Set(practice.flatMap((one) => one.records))] : command.records;
      const overtaken = ifOvertaken(state, command);
      if (overtaken !== null) return overtaken;
      const whole = inheriting(command, draftIn(state, draft));
      const homework = admit(protocols, state, whole, draft);
      const { meeting = null } = whole;
      if (typeof homework === 'string') return refuse(homework);
      if (practice && !isPracticeOf(homework, practice)) return refuse('not-offered');
      const assignment = state.assignments.length + 1;
      const [concept] = 'task' in homework ? contentsOf(homework.task).concepts : [];
      const protocol = concept === undefined ? null : protocolOfTopic(protocols, concept).outline.id;
      return done(
        ...(draft === undefined ? [] : [{ type: 'draft-dropped', draft } as const]),
        {
          type: 'assigned',
          assignment,
          ...homework,
          title,
          until,
          ...(records && { records }),
          ...(practice && { practice }),
          ...(meeting !== null && { meeting }),
          required: true,
          ...chosenScheme(command),
          ...(protocol !== null && generatorField(newestGenerator(protocols))),
          ...(protocol !== null && isFirstMeetingOn(state, protocol, meeting) && { introductory: true }),
        },
        ...decideCountColumn(state, { type: 'count-column', column: homeworkColumnId(assignment), on: !leftOut }),
      );
    },
    'set-assignment'(state, command) {
      const current = assignmentIn(state, command.assignment);
      if (current === null) return refuse('unknown-assignment');
      const { assignment, seen = current } = command;
      const { open } = command.open === seen.open ? current : command;
      const { until } = command.until === seen.until ? current : command;
      if (current.until !== seen.until && current.until !== until) return refuse('changed-meanwhile');
      if (current.open === open && current.until === until && !current.lapsed?.length) return done();
      return done({ type: 'assignment-set', assignment, open, until });
    },
    'move-assignment'(state, { assignment, meeting }) {
      const current = assignmentIn(state, assignment);
      if (current === null) return refuse('unknown-assignment');
      if (meeting !== null && findMeeting(meetingSummaries(state), meeting) === undefined)
        return refuse('unknown-meeting');
      return (current.meeting ?? null) === meeting ? done() : done({ type: 'assignment-moved', assignment, meeting });
    },
    'drop-assignment': (state, { assignment }) =>
      assignmentIn(state, assignment) === null ? done() : done({ type: 'assignment-dropped', assignment }),
  },
  events: {
    'draft-saved'({ drafts = [], lastDraft = 0 }, { id, homework, replaces, unsealed }) {
      const at = drafts.findIndex((one) => one.id === replaces);
      const saved = { id, homework: unsealed ? homework : sealedDraft(homework) };
      return { drafts: at === -1 ? [...drafts, saved] : drafts.with(at, saved), lastDraft: Math.max(id, lastDraft) };
    },
    'draft-dropped': ({ drafts = [] }, { draft }) => ({ drafts: drafts.filter(({ id }) => id !== draft) }),
    'start-set': (_, { at }) => ({ termStart: at }),
    assigned(state, event) {
      const { title, until, records, practice, required, meeting, scheme, generator, introductory } = event;
      const homework =
        'task' in event
          ? {
              task: event.task,
              ...(event.questions && { questions: event.questions }),
              ...(event.uniform && { uniform: event.uniform }),
            }
          : { lesson: event.lesson, own: event.own };
      const terms = {
        title,
        until,
        open: true,
        gone: false,
        ...(records && { records }),
        ...(practice && { practice }),
        ...(required && { required }),
        ...(scheme && { scheme }),
        ...generatorField(generator),
        ...(introductory && { introductory }),
        ...(meeting !== undefined && { meeting }),
      };
      return { assignments: [...state.assignments, { ...homework, ...terms }] };
    },
    'assignment-set'(state, { assignment, open, until }) {
      const { lapsed, open: wasOpen, reopened = 0 } = state.assignments[assignment - 1] ?? {};
      const counted = open && !wasOpen && { reopened: reopened + 1 };
      return withTerms(state, assignment, { open, until, ...(lapsed && { lapsed: [] }), ...counted });
    },
    'assignment-moved': (state, { assignment, meeting }) => withTerms(state, assignment, { meeting }),
    'assignment-dropped': (state, { assignment }) => withTerms(state, assignment, { open: false, gone: true }),
  },
  follows: {
    /** Assigned homework stays, because students may have begun it. */
    'meeting-removed': ({ drafts }, { meeting, withDrafts }) =>
      drafts && withDrafts ? { drafts: drafts.filter(({ homework }) => homework.meeting !== meeting) } : {},
    /** Drafts that play the deleted lesson keep a copy of it, as assignments do. */
    'lesson-dropped'(state, { lesson }) {
      const copy = state.lessons.get(lesson);
      const drafts = state.drafts?.map(({ id, homework }) => {
        const playsIt = 'lesson' in homework && homework.own && homework.lesson === lesson;
        return { id, homework: playsIt && copy ? { ...homework, copy } : homework };
      });
      return drafts ? { drafts } : {};
    },
    attempted: (state, { assignment, script }) => (script ? withTerms(state, assignment, { script }) : {}),
    'homework-restarted': (state, { assignment, people }) =>
      withTerms(state, assignment, { restarted: [...(state.assignments[assignment - 1]?.restarted ?? []), ...people] }),
    deleted: ({ assignments }, { who }) => ({
      assignments: assignments.map((one) =>
        one.restarted ? { ...one, restarted: one.restarted.filter((person) => !who.includes(person)) } : one,
      ),
    }),
  },
};

function draftSaved(draft: SavedHomeworkDraft, replaces: number | undefined): HomeworkEvent {
  return {
    type: 'draft-saved',
    ...draft,
    ...(replaces !== undefined && { replaces }),
    ...(showsKeysAtOnce(draft.homework) && { unsealed: true }),
  };
}

/** Handles an assign command that lost a race to a colleague who assigned the same homework or drafted another. Otherwise null. */
function ifOvertaken(state: HomeworkState, { after, draft, meeting, title }: AssignCommand): HomeworkDecision | null {
  if (after === undefined || draftIn(state, draft) !== undefined) return null;
  const meetings = meetingSummaries(state);
  const followsMeeting = (one: Pick<HomeworkDraft, 'meeting'>): boolean =>
    positionIn(meetings, one.meeting) === positionIn(meetings, meeting);
  const since = state.assignments.slice(after).filter(({ gone, records }) => !gone && !records);
  // The title identifies homework that has been moved to another meeting.
  if (since.some((one) => followsMeeting(one) || (title !== null && one.title === title))) return done();
  return state.drafts?.some(({ homework }) => followsMeeting(homework)) ? refuse('changed-meanwhile') : null;
}

/** A new draft inherits the old one's meeting unless it names its own, and the copy of a deleted lesson if it still uses it. */
function inheriting<Next extends HomeworkDraft>(next: Next, replaced: HomeworkDraft | undefined): Next {
  const copy = replaced && 'copy' in replaced ? replaced.copy : undefined;
  return {
    ...(replaced?.meeting !== undefined && { meeting: replaced.meeting }),
    ...('lesson' in next && next.own && next.lesson === copy?.id && { copy }),
    ...next,
  };
}

/** The homework as students would get it, or the reason why the class can't have it. */
function admit(protocols: ClassProtocols, state: HomeworkState, draft: HomeworkDraft, replaces: number | undefined) {
  if (replaces !== undefined && draftIn(state, replaces) === undefined) return 'changed-meanwhile';
  const homework = homeworkOf(protocols, state, draft);
  if (homework === null) return 'unknown-lesson';
  if (!isOffered(protocols, homework)) return 'not-offered';
  return replaces === undefined && homeworkCount(state) >= MAX_ASSIGNMENTS ? 'too-many-assignments' : homework;
}

/** Gives each of two meetings the other's homework. A draft keeps its id, because what it says hasn't changed. */
export function swapHomework(state: HomeworkState, one: MeetingKey, other: MeetingKey): readonly HomeworkEvent[] {
  const meetings = meetingSummaries(state);
  const targets = new Map([
    [positionIn(meetings, one), other],
    [positionIn(meetings, other), one],
  ]);
  const targetOf = ({ meeting }: Pick<HomeworkDraft, 'meeting'>) => targets.get(positionIn(meetings, meeting));
  const drafts = (state.drafts ?? []).filter(({ homework }) => targetOf(homework) !== undefined);
  return [
    ...state.assignments.flatMap((terms, i): HomeworkEvent[] => {
      const meeting = targetOf(terms);
      return meeting === undefined ? [] : [{ type: 'assignment-moved', assignment: i + 1, meeting }];
    }),
    ...drafts.map(({ id, homework }) =>
      draftSaved({ id, homework: { ...homework, meeting: targetOf(homework) ?? null } }, id),
    ),
  ];
}

/** Checks that a class offers the homework. A request could name a protocol that only rooms can play. */
function isOffered(protocols: ClassProtocols, homework: Homework): boolean {
  if ('lesson' in homework) return findProtocol(selectableProtocols(protocols), homework.lesson) !== undefined;
  const { items, concepts } = contentsOf(homework.task);
  const offered = homework.task.kind === 'puzzles' ? allClassPuzzles(protocols) : solvableItems(protocols);
  return items.every((id) => offered.includes(id)) && concepts.every((one) => allConcepts(protocols).includes(one));
}

/** Whether the homework is generated questions on exactly these concepts, in this order. */
function isPracticeOf(homework: Homework, practice: Practice): boolean {
  if (!('task' in homework) || homework.task.kind !== 'questions') return false;
  return homework.task.concepts.join() === practice.map(({ concept }) => concept).join();
}

function taskToAssign(outline: Outline, task: TaskInput): Homework {
  if (task.kind !== 'own') return { task, uniform: true };
  const questions = task.questions.map((question) => keyOwnQuestion(outline, question));
  return { task: withoutQuestions(task), questions, uniform: true };
}

export function homeworkOf(protocols: ClassProtocols, state: HomeworkState, draft: HomeworkDraft): Homework | null {
  if ('task' in draft) return taskToAssign(meetingProtocol(protocols, state).outline, draft.task);
  const { lesson: id, own, copy } = draft;
  const lesson = own ? (state.lessons.get(id) ?? copy) : findBuiltInLesson(protocols, id);
  return lesson ? { lesson, own } : null;
}
