import { expect, test } from 'vitest';
import { answerWords, optionLabel } from '#client/learning/questions/words.ts';
import presenter from '#client/protocols/raft/questions/presenter.ts';
import { keyOwnQuestion } from '#shared/class/base/questions.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { outline } from '#shared/protocols/raft/outline.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

test('options in Raft questions are lettered from P, unlike its servers, and the answer quotes the option’s text', () => {
  const protocols = [{ outline, full: { value: { presenter } } }];
  const question = generateQuestion(ALL_PROTOCOLS, 'leading', 'seed');
  expect(question.options.map(({ id }) => optionLabel(protocols, question, id)).join('')).toMatch(/^PQRS?$/);
  const { title } = presenter.optionFace(
    question,
    question.options.find(({ id }) => id === question.key),
  );
  expect(answerWords(protocols, question)).toContain(`“${title}”`);
});

test.each([
  ['A leader crashes. What is lost?', 'C'],
  ['How many of 2F + 1 may fail, if F is 2?', 'C'],
  ['What does server A lose?', 'R'],
  ['服务器B会丢掉什么？', 'R'],
  ['P writes to B. What is lost?', 'L'],
])('option letters avoid letters used as names in the question: the third option of “%s” is %s', (text, letter) => {
  const question = keyOwnQuestion(outline, { text, options: ['Its vote', 'Its log', 'Neither.'], answer: 2 });
  expect(answerWords([], question)).toBe(`The answer is ${letter}: “Neither”.`);
});
