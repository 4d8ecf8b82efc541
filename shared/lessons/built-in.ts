/** Finds lessons through the registry. A page loads only those of the protocol that it needs. */
import { inCourseOrder } from '../course/course.ts';
import { protocolOfLesson } from '../course/lesson-outlines.ts';
import { loadPart, OUTLINES, partOf } from '../protocols.ts';
import type { Lesson } from './lesson.ts';

/** The `lessons` part of the lesson's protocol must be loaded. Null if no built-in lesson has this id. */
export function lessonWith(id: string): Lesson | null {
  return partOf(protocolOfLesson(id), 'lessons').builtIn.find((lesson) => lesson.id === id) ?? null;
}

export async function loadLesson(id: string): Promise<Lesson | null> {
  await loadPart(protocolOfLesson(id), 'lessons');
  return lessonWith(id);
}

/** The lessons of every protocol, in the order of the course. They must be loaded. */
export function builtInLessons(): readonly Lesson[] {
  return inCourseOrder(OUTLINES.flatMap(({ id }) => partOf({ protocol: id }, 'lessons').builtIn));
}

export async function loadAllLessons(): Promise<readonly Lesson[]> {
  await Promise.all(OUTLINES.map(({ id }) => loadPart({ protocol: id }, 'lessons')));
  return builtInLessons();
}

/** The custom lesson in a parsed file, or null if it has a fault. The `lessonFiles` part must be loaded. */
export function customLessonIn(value: unknown): Lesson | null {
  return partOf({}, 'lessonFiles')?.lessonIn(value) ?? null;
}
