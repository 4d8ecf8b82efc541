/** A lesson as an examination. */
import { partOf } from '../protocols.ts';
import type { Role } from './goals.ts';
import type { Lesson } from './lesson.ts';

/**
 * The lesson without help: in a version-1 lesson, the player of this role does not see its script. Null: nobody has a role yet. A lesson at
 * level exam stays as it is, because its script is the task itself.
 */
export function examOf(lesson: Lesson, role: Role | null): Lesson {
  if (lesson.level === 'exam') return lesson;
  const isScripted = lesson.scene === undefined && role !== null && role !== 'red';
  const unaided = isScripted ? partOf(lesson, 'lessons').withoutScript?.(lesson, role) : undefined;
  return { ...(unaided ?? lesson), level: 'exam' };
}
