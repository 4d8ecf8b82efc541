/** A lesson as an examination. */
import { expect, test } from 'vitest';
import { checkLesson } from '../../shared/paxos/lessons/files/check.ts';
import { examOf } from '../../shared/lessons/exam-lesson.ts';
import { LESSONS } from '../support/built-in-lessons.ts';

test.each(LESSONS.filter(({ level }) => level === 'exam').map((lesson) => [lesson.id, lesson] as const))(
  '%s is an examination already',
  (_, lesson) => {
    for (const role of lesson.seats) expect(examOf(lesson, role)).toBe(lesson);
  },
);

test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))(
  '%s stays valid, and changes only its level',
  (_, lesson) => {
    for (const role of lesson.seats) expect(checkLesson(examOf(lesson, role))).toMatchObject({ ok: true });
    for (const role of lesson.seats) expect(examOf(lesson, role)).toEqual({ ...lesson, level: 'exam' });
  },
);
