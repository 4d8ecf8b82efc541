/** A class's own lessons, which its meetings and its homework can play. */
import type { MeetingsPart, LessonsDeclaration } from './types.ts';
import { refuse, done } from '../base/decision.ts';
import { meetingsIn } from './meeting-list.ts';
import { rulesOf } from './steps/table.ts';
import { withEntry } from '../base/collections.ts';

/** The limit on a class's own lessons. Each is up to 12 KiB, and the class is held in memory. */
export const MAX_LESSONS = 20;

export const lessonsPart: MeetingsPart<LessonsDeclaration> = {
  state: { lessons: new Map() },
  commands: {
    'keep-lesson'(state, { lesson }) {
      const full = state.lessons.size >= MAX_LESSONS && !state.lessons.has(lesson.id);
      return full ? refuse('too-many-lessons') : done({ type: 'lesson-kept', lesson });
    },
    'drop-lesson'(state, { lesson }) {
      if (!state.lessons.has(lesson)) return done();
      const isPlayed = meetingsIn(state).some(({ steps }) =>
        steps.some((step) => rulesOf(step).plays?.(step).lesson === lesson),
      );
      return isPlayed ? refuse('lesson-in-use') : done({ type: 'lesson-dropped', lesson });
    },
  },
  events: {
    'lesson-kept': ({ lessons }, { lesson }) => ({ lessons: withEntry(lessons, lesson.id, lesson) }),
    'lesson-dropped': ({ lessons }, { lesson }) => ({ lessons: new Map([...lessons].filter(([id]) => id !== lesson)) }),
  },
};
