import { expect, test } from 'vitest';
import { textDifferences } from '#client/learning/puzzles/differences.ts';

test.each([
  ['whole words', ['Use the first report', 'Use the fittest report'], ['first', 'fittest']],
  ['Chinese characters', ['用最先报告的', '用最后报告的'], ['先', '后']],
  ['an addition', ['go on', 'go on and on'], ['', ' and on']],
  ['nothing in unlike choices', ['a majority', 'every general'], []],
  ['nothing in a single choice', ['Raise the promise'], []],
])('the differences between options are marked: %s', (_, texts, marked) => {
  const gaps = textDifferences(texts);
  expect(gaps.map(({ words }) => words)).toEqual(marked);
  for (const [at, { before, words, after }] of gaps.entries()) expect(before + words + after).toBe(texts[at]);
});
