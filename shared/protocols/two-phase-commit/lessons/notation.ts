import type { Seat } from '#shared/engine/game/seats.ts';
import { lessonOutlineOf, type LessonId } from '#shared/learning/course/lesson-outlines.ts';
import {
  card,
  LESSON_BASICS,
  text,
  type Lesson as CommonLesson,
  type LessonSource,
} from '#shared/learning/lessons/lesson.ts';
import type { Concept } from '../concepts.ts';
import type { Settings } from '../header.ts';
import { OFFICER } from '../outline.ts';
import type { Scene, SceneStep } from '../scenes.ts';

export { card, text };

interface Lesson extends CommonLesson, Settings {
  readonly scene: Scene;
}

const LESSON_DEFAULTS = { ...LESSON_BASICS, ready: [true, true, true] } as const;

export function courseLesson(id: LessonId, written: LessonSource<Lesson, typeof LESSON_DEFAULTS>): Lesson {
  return { ...LESSON_DEFAULTS, ...lessonOutlineOf(id), ...written };
}

export const PREPARE = { do: 'prepare', by: OFFICER } as const satisfies SceneStep;
export const DECIDE = { do: 'decide', by: OFFICER } as const satisfies SceneStep;
export const TELL = { do: 'tell', by: OFFICER } as const satisfies SceneStep;

export const raidStep = (on: Seat): SceneStep => ({ do: 'raid', on });
export const askStep = (topic: Concept): SceneStep => ({ do: 'ask', topic });
