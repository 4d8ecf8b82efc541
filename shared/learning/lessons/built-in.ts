import { inCourseOrder } from '../course/course.ts';
import { protocolOfLesson } from '../course/lesson-outlines.ts';
import { findProtocol } from '../../engine/game/protocol-id.ts';
import type { Lesson } from './lesson.ts';
import type { LessonFiles, WithLessons } from './part.ts';

export function findBuiltInLesson(protocols: readonly WithLessons[], id: string): Lesson | null {
  return findProtocol(protocols, protocolOfLesson(id))?.lessons?.builtIn.find((lesson) => lesson.id === id) ?? null;
}

export function builtInLessons(protocols: readonly WithLessons[]): readonly Lesson[] {
  return inCourseOrder(protocols.flatMap(({ lessons }) => lessons?.builtIn ?? []));
}

/** The custom lesson in a parsed file. Null if it has a fault, or if none of these protocols reads lesson files. */
export function customLessonIn(
  protocols: readonly { readonly lessonFiles?: LessonFiles }[],
  value: unknown,
): Lesson | null {
  return protocols.find(({ lessonFiles }) => lessonFiles !== undefined)?.lessonFiles?.lessonIn(value) ?? null;
}
