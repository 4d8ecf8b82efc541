/** The limits and the ids that all lessons share. A protocol with custom lessons validates the rest. */
import * as v from 'valibot';

export const LONGEST_TITLE = 60;
export const MAX_QUESTIONS = 6;

export const lessonId = v.pipe(v.string('lesson-id'), v.regex(/^[a-z\d]+(-[a-z\d]+)*$/, 'lesson-id'), v.maxLength(40));
