/** A browser stores an attempt at an exam as a seed and its answers. */
import { expect, test } from 'vitest';
import { expectPinned, seedsOf } from '../../../support/pinned-questions.ts';

const EXAMS = Object.entries(import.meta.glob('../../../../client/protocols/*/course/exam.ts', { eager: true }));

const NEW_EXAM = `To ask different questions, add a field beside \`short\` to \`ExamAttempt\` in client/learning/course/exam.ts, and set it in
\`newExamAttempt\`. Draw the new questions only for attempts that have it, and pin them in this test.`;

test('every exam gives the questions that it has always given', () => {
  expect(EXAMS).not.toEqual([]);
  for (const [file, { drawExam }] of EXAMS) {
    for (const length of ['short', 'long']) {
      const drawn = (batch) =>
        seedsOf(batch, 50).map((seed) => drawExam(seed, length === 'short').map(({ question }) => question));
      expectPinned(`${file.split('/').at(-3)}/${length}-exam`, drawn, NEW_EXAM);
    }
  }
});
