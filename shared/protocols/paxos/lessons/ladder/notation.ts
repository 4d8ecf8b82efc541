/** Shorthand for writing the built-in lessons. It yields plain data, the same as a lesson file holds. */
import type { SceneStep, Turn } from '../../play/scene/scene.ts';
import type { Acceptor, Proposer } from '#shared/engine/game/seats.ts';
import type { Topic } from '../../questions/concepts.ts';
import { lessonOutlineOf, type LessonId } from '#shared/learning/course/lesson-outlines.ts';
import { card, LESSON_BASICS, text, type LessonSource } from '#shared/learning/lessons/lesson.ts';
import type { SceneLesson } from '../lesson.ts';

export { card, text };

export const LESSON_DEFAULTS = {
  ...LESSON_BASICS,
  acceptRule: 'textbook',
  tent: 'separate',
  wishes: ['06:00', '07:00', '08:00'],
} as const satisfies Partial<SceneLesson>;

export function courseLesson(id: LessonId, written: LessonSource<SceneLesson, typeof LESSON_DEFAULTS>): SceneLesson {
  return { ...LESSON_DEFAULTS, ...lessonOutlineOf(id), ...written };
}

const turn =
  (task: Turn['do']) =>
  (by: Proposer, ...reach: readonly Acceptor[]): SceneStep & Turn => ({
    do: task,
    by,
    ...(reach.length > 0 ? { reach } : {}),
  });

export const prepare = turn('prepare');
export const accept = turn('accept');
export const claim = turn('claim');
export const order = turn('order');
export const announce = turn('announce');
export const confirm = turn('confirm');

export const ask = (topic: Topic): SceneStep => ({ do: 'ask', topic });

/** Steps 1 to 4 of the story's second scene. Both officers get a majority of promises, and general 2 is in both. */
export const BOTH_PREPARE = [prepare('P1', 'A1', 'A2'), prepare('P2', 'A2', 'A3')] as const;

/** Steps 5 to 8. General 2 rejects the first proposal and accepts the second. */
export const BOTH_PROPOSE = [accept('P1', 'A1', 'A2'), accept('P2', 'A2', 'A3')] as const;
