import type { Lesson } from './lesson.ts';

/** The lesson without help, as homework. */
export const examOf = (lesson: Lesson): Lesson => ({ ...lesson, level: 'exam' });
