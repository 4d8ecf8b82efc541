/** Extracts a class's material. Only the fields listed here are copied, and none holds personal data. */
import { customLessonIn, findBuiltInLesson } from '../../learning/lessons/built-in.ts';
import { homeworkColumnId, meetingColumnId, type ColumnId } from '../base/columns.ts';
import type { Assignment, HomeworkDraft } from '../homework/homework.ts';
import { uploadsIn } from '../evidence/mark-pair.ts';
import type { Material } from './material.ts';
import type { MeetingAgenda, MeetingSummary } from '../meetings/meeting.ts';
import type { InstructorQuestion, OwnQuestion } from '../base/questions.ts';
import { withoutId } from './agenda-file.ts';
import type { ClassProtocols } from '../base/protocol.ts';
import { positionIn } from '../meetings/meeting-list.ts';
import { withoutDebriefs } from '../meetings/agenda/borrowed-time.ts';
import type { MarksState } from '../marks/types.ts';

/** `meetings`: the past ones, the current one and those to come. One that had no date gets the day on which it was held. */
export function materialOf(
  protocols: ClassProtocols,
  state: MarksState,
  meetings: readonly (MeetingSummary & MeetingAgenda)[],
): Material {
  const { name, term, gradebook, drafts = [] } = state;
  const start = [...term.ended, term].find(({ began }) => began !== null)?.began ?? state.termStart;
  const counting = (column: ColumnId) => (gradebook.leftOut.includes(column) ? { leftOut: true } : {});
  const placed = ({ meeting: key, ...draft }: HomeworkDraft): HomeworkDraft => {
    const meeting = positionIn(meetings, key);
    return meeting === 0 ? draft : { ...draft, meeting };
  };
  const assigned = state.assignments.flatMap((one, i): HomeworkDraft[] => {
    // Skip homework for selected students: it is personal, and even its title may name one.
    const work = one.gone || one.records !== undefined ? null : asWritten(protocols, state, one);
    const { title, until, meeting = null } = one;
    return work === null ? [] : [{ title, until, meeting, ...counting(homeworkColumnId(i + 1)), ...work }];
  });
  return {
    ...(name && { name }),
    ...(start !== undefined && { start }),
    lessons: [...state.lessons.values()],
    meetings: meetings.map(
      ({ topic, protocol, steps, began, dates = began === null ? undefined : [{ section: null, at: began }] }) => ({
        topic,
        protocol,
        steps: withoutDebriefs(steps).map(withoutId),
        ...(dates && { dates }),
      }),
    ),
    homework: [...assigned, ...drafts.map(({ homework }) => homework)].map(placed),
    weights: {
      gradeBy: gradebook.gradeBy,
      leftOutMeetings: meetings
        .map((_, i) => i + 1)
        .filter((number) => gradebook.leftOut.includes(meetingColumnId(number))),
      columns: uploadsIn(gradebook).map(({ id, title, weight, missingIsZero, outOf }) => ({
        title,
        weight,
        missingIsZero,
        ...(outOf !== undefined && { outOf }),
        ...counting(id),
      })),
    },
  };
}

/** Null for a lesson that has been deleted or retired, and whose copy can't be played any more. */
function asWritten(protocols: ClassProtocols, { lessons }: MarksState, assignment: Assignment) {
  if ('task' in assignment) {
    const { task, questions = [] } = assignment;
    return {
      task: task.kind === 'own' ? { kind: task.kind, questions: questions.map(unkeyed), sealed: task.sealed } : task,
    };
  }
  const { lesson, own } = assignment;
  if (own ? lessons.has(lesson.id) : findBuiltInLesson(protocols, lesson.id) !== null)
    return { lesson: lesson.id, own };
  return customLessonIn(protocols, lesson) && { lesson: lesson.id, own: true, copy: lesson };
}

/** Converts a question back to the form that instructors write. Its answer is the key as last corrected. */
function unkeyed({ text, options, key, rich, explanation, concept }: InstructorQuestion): OwnQuestion {
  return {
    text,
    options: options.map((option) => option.text),
    answer: options.findIndex(({ id }) => id === key),
    ...(rich && { rich }),
    ...(explanation.text !== '' && { explanation: explanation.text }),
    ...(concept !== null && { concept }),
  };
}
