/** Version 1 of the lesson format, which has a script for each seat and fixed questions in place of a scene. */
import type { Lesson } from '../lesson.ts';
import type { LetterEvent, LessonScript } from './script.ts';
import type { LessonRole } from '#shared/learning/lessons/goals.ts';
import type { Lesson as AnyLesson } from '#shared/learning/lessons/lesson.ts';

export const SCRIPT_FORMAT = 'three-armies.lesson/1';

export interface ScriptLesson extends Omit<Lesson, 'scene'> {
  readonly format: typeof SCRIPT_FORMAT;
  readonly stage: LessonScript;
  readonly questions: readonly FixedQuestion[];
}

/** A question about the game, asked during a pause. See `FIXED_QUESTION_KINDS`. `at` is a moment that the player can see. */
export interface FixedQuestion {
  readonly at: LetterEvent;
  readonly ask: FixedQuestionKind;
}

/** Is a time chosen? Could another one still be? Who knows it? Does this player know it? Are both armies sure? */
export const FIXED_QUESTION_KINDS = ['chosen', 'open', 'known', 'you-know', 'sure'] as const;
export type FixedQuestionKind = (typeof FIXED_QUESTION_KINDS)[number];

/** For homework: hides this role's script. At the exam level it stays, because it is then the task itself. */
export function withoutScript(lesson: AnyLesson, role: LessonRole): AnyLesson {
  if (lesson.scene !== undefined || lesson.level === 'exam' || role === 'red') return lesson;
  const { stage } = lesson as ScriptLesson;
  if (stage[role] === undefined) return lesson;
  return { ...lesson, stage: { ...stage, [role]: { ...stage[role], cues: [], then: 'play' } } } as ScriptLesson;
}
