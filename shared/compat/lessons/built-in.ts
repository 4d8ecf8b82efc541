/**
 * The built-in lessons as release 0.2.0 shipped them: scripts with fixed questions. A client of wire version 1 can't
 * answer the questions of a scene, so these are the lessons that it assigns and gets as homework. They never change.
 */
import type { Assignment } from '../../class/model/homework.ts';
import type { Lesson } from '../../learning/lessons/lesson.ts';
import { SCENES_SINCE } from '../wire/versions.ts';
import lessons from './built-in.json' with { type: 'json' };

/** Undefined if the client can play today's lesson, or if the lesson is newer than the client. */
export function scriptLessonFor(wireVersion: number, id: string): Lesson | undefined {
  return wireVersion < SCENES_SINCE ? (lessons as unknown as Lesson[]).find((one) => one.id === id) : undefined;
}

/** The lesson that this client plays instead of the assigned one, if any. */
export function assignedScriptFor(wireVersion: number, assignment: Assignment | null): Lesson | undefined {
  if (assignment === null || 'task' in assignment || assignment.own || assignment.lesson.scene === undefined)
    return undefined;
  return scriptLessonFor(wireVersion, assignment.lesson.id);
}
