/** Schemas for homework and the lessons that it may play, in a request or in a file. */
import * as v from 'valibot';
import { checkFields, firstRepeat, number } from '../../engine/game/schemas.ts';
import { isPlayable, type BaseProtocols } from '../../full-protocol.ts';
import { customLessonIn } from '../../learning/lessons/built-in.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import { lessonId, LONGEST_TITLE } from '../../learning/lessons/schema.ts';
import { allClassPuzzles } from '../../learning/puzzles/puzzles.ts';
import { allConcepts } from '../../learning/questions/concepts.ts';
import { solvableItems } from './course-work.ts';
import { STREAK_LIMITS, type HomeworkDraft } from './homework.ts';
import { MAX_SET_QUESTIONS } from '../evidence/quiz.ts';
import type { MeetingKey } from '../meetings/meeting.ts';
import { QUESTION_LIMITS } from '../base/questions.ts';
import { ownQuestionSchema } from '../meetings/steps/step-rules.ts';
import { tidyLine } from '../base/tidy-line.ts';

export const homeworkTitleSchema = tidyLine(LONGEST_TITLE);

const subsetOf = <Item extends string>(items: readonly Item[]) =>
  v.pipe(
    v.array(v.picklist(items)),
    checkFields((chosen) => firstRepeat(chosen)),
  );

const choiceOf = <Item extends string>(items: readonly Item[]) => v.pipe(subsetOf(items), v.minLength(1));

/** `time` validates a deadline, and `meeting` the meeting that a draft follows. */
export function homeworkSchemas<Time>(
  protocols: BaseProtocols,
  time: v.GenericSchema<unknown, Time>,
  meeting: v.GenericSchema<unknown, MeetingKey>,
) {
  /** Stops at a lesson's first fault. The page lists all faults before it sends the lesson. */
  const soundLesson = v.custom<Lesson>((value) => customLessonIn(protocols.filter(isPlayable), value) !== null);

  const task = v.variant('kind', [
    v.strictObject({
      kind: v.literal('questions'),
      concepts: choiceOf(allConcepts(protocols)),
      count: v.pipe(number, v.maxValue(MAX_SET_QUESTIONS)),
      inARow: v.exactOptional(v.pipe(number, v.minValue(STREAK_LIMITS.least), v.maxValue(STREAK_LIMITS.most))),
    }),
    v.strictObject({ kind: v.literal('puzzles'), puzzles: choiceOf(allClassPuzzles(protocols)) }),
    v.strictObject({
      kind: v.literal('own'),
      questions: v.pipe(v.array(ownQuestionSchema(protocols)), v.minLength(1), v.maxLength(QUESTION_LIMITS.inHomework)),
      sealed: v.optional(v.boolean(), true),
    }),
    v.pipe(
      v.strictObject({
        kind: v.literal('course'),
        items: subsetOf(solvableItems(protocols)),
        concepts: subsetOf(allConcepts(protocols)),
      }),
      checkFields(({ items, concepts }) => (items.length + concepts.length > 0 ? null : ['items'])),
    ),
  ]);

  const terms = {
    title: v.nullable(homeworkTitleSchema),
    until: v.nullable(time),
    leftOut: v.exactOptional(v.boolean()),
    meeting: v.exactOptional(v.nullable(meeting)),
  };
  const worksheet = v.strictObject({ ...terms, task });
  const game = v.strictObject({ ...terms, lesson: lessonId, own: v.boolean(), copy: v.exactOptional(soundLesson) });
  // Unlike a union, this reports which field is wrong.
  const draft = v.lazy((input) => ('lesson' in Object(input) ? game : worksheet)) as v.GenericSchema<
    unknown,
    HomeworkDraft<Time>
  >;

  return { soundLesson, task, draft };
}
