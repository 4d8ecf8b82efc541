/** The schema of a version-1 lesson, as a file and in a room's settings. The semantic checks are in faults.ts. */
import * as v from 'valibot';
import { FIXED_QUESTION_KINDS, SCRIPT_FORMAT, type ScriptLesson } from './format.ts';
import {
  LEAST_PATIENCE,
  BOT_FLAWS,
  type CueAction,
  type LetterEvent,
  type SeatScript,
  type LessonScript,
} from './script.ts';
import { acceptor, durationSchema, number, seat, some } from '#shared/engine/game/schemas.ts';
import { LESSON_FORMAT } from '#shared/learning/lessons/lesson.ts';
import { MAX_QUESTIONS } from '#shared/learning/lessons/schema.ts';
import { LESSON_FIELDS, listOf, ruleSchema, PLAYER_FIELDS } from '../files/schema.ts';
import { entry, reply, time, happening, match } from '../../play/command-schemas.ts';

const moment: v.GenericSchema<unknown, LetterEvent> = v.strictObject({ ...happening, times: v.exactOptional(number) });

const action: v.GenericSchema<unknown, CueAction> = v.variant('type', [
  v.strictObject({ type: v.literal('prepare'), to: some(acceptor), n: number }),
  v.strictObject({ type: v.literal('accept'), to: some(acceptor), n: number, value: time }),
  v.strictObject({ type: v.literal('announce'), to: some(seat), value: time }),
  v.strictObject({ type: v.literal('claim'), n: number, value: time }),
  v.strictObject({ type: v.literal('order'), value: v.nullable(time) }),
  v.strictObject({ type: v.literal('write'), entry }),
  v.strictObject({ type: v.literal('answer'), letter: v.strictObject(match), entry, reply: v.nullable(reply) }),
]);

const script: v.GenericSchema<unknown, SeatScript> = v.strictObject({
  cues: v.exactOptional(listOf(v.strictObject({ when: v.nullable(moment), do: action }), 0, 20)),
  then: v.exactOptional(v.picklist(['play', 'rest'])),
  temper: v.exactOptional(v.picklist(BOT_FLAWS)),
  patience: v.exactOptional(v.pipe(durationSchema, v.minValue(LEAST_PATIENCE, 'a-second-to-an-hour'))),
  used: v.exactOptional(number),
  breaks: v.exactOptional(ruleSchema),
});

export const LESSON_SCRIPT_SCHEMA = v.record(v.pipe(v.string(), seat), script) as v.GenericSchema<
  unknown,
  LessonScript
>;

const questions = listOf(v.strictObject({ at: moment, ask: v.picklist(FIXED_QUESTION_KINDS) }), 0, MAX_QUESTIONS);

export const ROOM_LESSON_V1_SCHEMA = v.strictObject({ ...PLAYER_FIELDS, questions });

export const LESSON_V1_SCHEMA = v.strictObject({
  format: v.literal(SCRIPT_FORMAT),
  ...LESSON_FIELDS,
  stage: LESSON_SCRIPT_SCHEMA,
  questions,
} satisfies Readonly<Record<keyof ScriptLesson, unknown>>);

/** A file with a missing or unknown format is checked as the version that it resembles, so its other faults are listed too. */
export function isVersion1(file: unknown): boolean {
  const { format, stage, scene } = (file ?? {}) as Readonly<Record<string, unknown>>;
  return format === SCRIPT_FORMAT || (format !== LESSON_FORMAT && stage !== undefined && scene === undefined);
}
