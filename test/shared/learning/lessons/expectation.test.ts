import { expect, test } from 'vitest';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { judge } from '#shared/engine/judge/judge.ts';
import { isAsExpected } from '#shared/learning/lessons/expectation.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { exampleText } from '../../../support/example-text.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

test.each([
  ['crossing', 'story-crossing', true],
  ['no-general-knows', 'story-sequential', false],
  ['crossing', 'story-stubborn', false],
  ['stubborn-officer', 'story-stubborn', true],
  ['duel', 'duel', true],
  ['duel', 'story-crossing', false],
])('whether the lesson %s gets its expected outcome from the example game %s is %s', (id, name, told) => {
  const lesson = findBuiltInLesson(PROTOCOLS, id);
  const judged = judge(PROTOCOLS, readRecord(exampleText(name)));
  if (lesson === null || !judged.ok) throw new Error('nothing to compare');
  expect(isAsExpected(paxos, lesson.expect, judged.verdict)).toBe(told);
});
