import type { Seat } from '../../../engine/game/seats.ts';
import { lessonOutlineOf, type LessonId } from '../../../learning/course/lesson-outlines.ts';
import {
  card,
  LESSON_BASICS,
  text,
  type Lesson as CommonLesson,
  type LessonSource,
} from '../../../learning/lessons/lesson.ts';
import type { Concept } from '../concepts.ts';
import type { Settings } from '../header.ts';
import { OFFICER } from '../outline.ts';
import type { Scene, Step } from '../scenes.ts';

export { card, text };

interface Lesson extends CommonLesson, Settings {
  readonly scene: Scene;
}

const LESSON_DEFAULTS = { ...LESSON_BASICS, ready: [true, true, true] } as const;

export function courseLesson(id: LessonId, written: LessonSource<Lesson, typeof LESSON_DEFAULTS>): Lesson {
  return { ...LESSON_DEFAULTS, ...lessonOutlineOf(id), ...written };
}

export const PREPARE = { do: 'prepare', by: OFFICER } as const satisfies Step;
export const DECIDE = { do: 'decide', by: OFFICER } as const satisfies Step;
export const TELL = { do: 'tell', by: OFFICER } as const satisfies Step;

export const raid = (on: Seat): Step => ({ do: 'raid', on });
export const ask = (topic: Concept): Step => ({ do: 'ask', topic });
