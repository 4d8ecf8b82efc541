import type { Goal } from '../../../shared/lessons/lesson.ts';
import { lessonWith } from '../../../shared/lessons/built-in.ts';
import type { SessionsModel } from './sessions-model.ts';

/** A lesson's goals. For an instructor's own lesson, they are known only while some room is still set to it. */
export function goalsOf(lesson: string | null, rooms: SessionsModel['rooms']): readonly Goal[] {
  if (lesson === null) return [];
  const own = [...rooms.values()].find(({ view }) => view?.lesson?.id === lesson)?.view?.lesson?.own;
  return own?.goals ?? lessonWith(lesson)?.goals ?? [];
}
