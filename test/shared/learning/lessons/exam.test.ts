/** A lesson as an examination. */
import { expect, test } from 'vitest';
import { checkLesson } from '#shared/protocols/paxos/lessons/files/check.ts';
import { examOf } from '#shared/learning/lessons/lesson.ts';
import { LESSONS } from '../../../support/built-in-lessons.ts';

test.each(LESSONS.map((lesson) => [lesson.id, lesson] as const))(
  'the exam version of %s is valid, and differs only in its level',
  (_, lesson) => {
    expect(checkLesson(examOf(lesson))).toMatchObject({ ok: true });
    expect(examOf(lesson)).toEqual({ ...lesson, level: 'exam' });
  },
);
