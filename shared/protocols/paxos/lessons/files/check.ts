/** Validates a lesson and reports all its faults, each once. */
import { utf8ToBytes } from '@noble/hashes/utils.js';
import * as v from 'valibot';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';
import type { Lesson } from '../lesson.ts';
import { SCENE_LESSON_SCHEMA } from './schema.ts';
import { sceneLessonFaults, semanticFaults, type ValidPaths } from './sense.ts';
import { shapeFault, unknownFields } from '#shared/learning/lessons/shape-faults.ts';
import { LESSON_FORMAT } from '#shared/learning/lessons/lesson.ts';
import { scriptLessonFaults } from '../scripts/faults.ts';
import { SCRIPT_FORMAT } from '../scripts/format.ts';
import { isVersion1, LESSON_V1_SCHEMA } from '../scripts/schema.ts';

export type CheckedLesson =
  | { readonly ok: true; readonly lesson: Lesson }
  | { readonly ok: false; readonly faults: readonly LessonFault[] };

/** The maximum size of a lesson as JSON without spaces, in bytes. A lesson is sent with its room. */
export const LARGEST_LESSON = 12 * 1024;

interface LessonFormat {
  readonly schema: v.GenericSchema<unknown, Lesson>;
  readonly plotFaults: (lesson: Lesson, shape: ValidPaths) => readonly LessonFault[];
}

const SCENES: LessonFormat = { schema: SCENE_LESSON_SCHEMA, plotFaults: sceneLessonFaults };
const SCRIPTS: LessonFormat = { schema: LESSON_V1_SCHEMA, plotFaults: scriptLessonFaults };
const formatOf = (file: unknown): LessonFormat => (isVersion1(file) ? SCRIPTS : SCENES);

export function checkLesson(value: unknown): CheckedLesson {
  const { schema, plotFaults } = formatOf(value);
  const formats = { want: LESSON_FORMAT, older: SCRIPT_FORMAT };
  const { output, issues, success } = v.safeParse(schema, value);
  const shape = [
    ...(issues ?? []).flatMap((issue) => shapeFault(issue, formats) ?? []),
    ...(typeof value === 'object' ? unknownFields(value, output) : []),
  ];
  const faults = [...shape, ...semanticFaults(output, shape, plotFaults)];
  if (faults.length > 0 || !success) return { ok: false, faults: onePerPath(faults) };
  return isTooBig(output) ? { ok: false, faults: [tooBig(bytesOf(output))] } : { ok: true, lesson: output };
}

export function lessonIn(value: unknown): Lesson | null {
  // Listing every fault of a malformed value would cost more than finding the first.
  const checked = v.is(formatOf(value).schema, value) ? checkLesson(value) : null;
  return checked?.ok === true ? checked.lesson : null;
}

/** Takes a whole lesson, or the part that a room stores. */
export function isTooBig(lesson: object): boolean {
  return bytesOf(lesson) > LARGEST_LESSON;
}

function bytesOf(lesson: object): number {
  return utf8ToBytes(JSON.stringify(lesson)).length;
}

export function tooBig(got: number): LessonFault {
  return { path: '', code: 'too-big', params: { got, most: LARGEST_LESSON } };
}

function onePerPath(faults: readonly LessonFault[]): readonly LessonFault[] {
  const byPath = new Map<string, LessonFault>();
  for (const fault of faults) if (!byPath.has(fault.path)) byPath.set(fault.path, fault);
  return [...byPath.values()];
}
