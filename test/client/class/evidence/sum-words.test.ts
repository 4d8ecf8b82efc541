/** The sum beside a mark, checked by doing the arithmetic of its text. */
import { expect, test } from 'vitest';
import { sumsOfCell } from '#client/class/evidence/cell-sums.ts';
import { cellLines, sumLines } from '#client/class/evidence/sum-words.ts';
import {
  activitiesSum,
  answersSum,
  conceptsSum,
  masterySum,
  shareSum,
  tasksSum,
} from '#shared/class/evidence/mark-sums.ts';

function valueOf(term) {
  const fraction = /^\((\d+) − (\d+) × ⅓\) ÷ (\d+)$/.exec(term);
  if (fraction) return (fraction[1] - fraction[2] / 3) / fraction[3];
  const exam = /^\((\d+) \+ (\d+)%\) ÷ (\d+)$/.exec(term);
  if (exam) return (Number(exam[1]) + exam[2] / 100) / exam[3];
  const share = /^(?:(\d+)% × )?(\d+) ÷ (\d+)$/.exec(term);
  if (share) return (((share[1] ?? 100) / 100) * share[2]) / share[3];
  return term.split(' + ').reduce((sum, points) => sum + points / 100, 0);
}

/** Checks every equation in these lines, and returns the mark at which they end. */
function markAtEndOf(lines) {
  const concepts = lines.flatMap((line) => /: ([(\d][^:=]* ÷ \d+)$/.exec(line)?.[1] ?? []).map(valueOf);
  const percentOf = (term) =>
    100 * (term === 'The mean' ? concepts.reduce((sum, one) => sum + one) / concepts.length : valueOf(term));
  for (const line of lines) {
    const [, term, result] = /^(.*) = (\d+)%?$/.exec(line) ?? [];
    if (term) expect(Math.abs(percentOf(term) - result), line).toBeLessThan(0.5001);
    const [, negative] = /^(.*) is below zero/.exec(line) ?? [];
    if (negative) expect(percentOf(negative), line).toBeLessThan(0);
  }
  return Number(/(\d+)[%.]?$/.exec(lines.at(-1))?.[1]);
}

const upTo = (most) => Array.from({ length: most + 1 }, (_, i) => i);
const tallies = (asked) =>
  upTo(asked).flatMap((right) => upTo(asked - right).map((wrong) => ({ asked, right, wrong })));
const part = (what, points) => ({ what, count: 1, all: 2, points });

test.each([
  ['questions whose blanks are free', tallies(8).map((tally) => answersSum(tally, false))],
  ['questions whose blanks cost', tallies(7).map((tally) => answersSum(tally, true))],
  [
    'work in which every attempt counts',
    tallies(3).flatMap((one) =>
      tallies(4).map((other) =>
        conceptsSum([
          { concept: 'promising', ...one },
          { concept: null, ...other },
        ]),
      ),
    ),
  ],
  ['an unfinished set of an early release', upTo(7).map((answered) => shareSum(58, answered, 7))],
  ['homework until it is mastered', upTo(3).map((mastered) => masterySum(mastered, 3))],
  ['tasks, with and without an exam', [null, 0, 33].flatMap((exam) => upTo(3).map((done) => tasksSum(done, 3, exam)))],
  ['participation', upTo(3).map((done) => activitiesSum(done, 3, 1))],
  [
    'the oldest grades',
    [{ kind: 'points', parts: [part('part', 20), part('answers', 20), part('rules', 15)], mark: 55 }],
  ],
])('the sum for %s works out to the mark', (_, sums) => {
  for (const sum of sums) expect(markAtEndOf(sumLines(sum))).toBe(sum.mark);
});

const HALF_RIGHT = answersSum({ asked: 8, right: 4, wrong: 4 }, false);

function linesOf(cell, work = { sums: [HALF_RIGHT] }, column = { kind: 'meeting' }) {
  return cellLines(cell, sumsOfCell(cell, column, 'understanding', work));
}

test('four right answers of eight show the penalty that makes them 33', () => {
  expect(linesOf({ state: 'marked', grade: 33, computed: 33 })).toEqual([
    '4 right, 4 wrong. A right answer earns a point, a blank none, and a wrong one costs a third.',
    '(4 − 4 × ⅓) ÷ 8 = 33%',
  ]);
});

test('the lines of an overridden mark end at the instructor’s', () => {
  expect(linesOf({ state: 'overridden', grade: 50, computed: 33 }).slice(1)).toEqual([
    '(4 − 4 × ⅓) ÷ 8 = 33%',
    'The instructor changed it from 33 to 50.',
  ]);
  expect(linesOf({ state: 'overridden', grade: 50, computed: null })).toEqual(['The instructor set it to 50.']);
});

test('excused work shows no sum, and neither does work that has changed since its mark was fetched', () => {
  expect(linesOf({ state: 'excused', grade: null, computed: 33 })).toEqual(['It is left out of the average.']);
  expect(linesOf({ state: 'marked', grade: 50, computed: 50 })).toEqual([]);
});

test('a meeting that was continued after an upgrade has one sum for each of its two columns', () => {
  const work = {
    sums: [HALF_RIGHT],
    earlierSum: { kind: 'points', parts: [part('part', 20), part('rules', 13)], mark: 33 },
  };
  const lastLine = (name) =>
    linesOf({ state: 'marked', grade: 33, computed: 33 }, work, { kind: 'meeting', part: name }).at(-1);
  expect(['legacy', 'continued'].map(lastLine)).toEqual(['20 + 13 = 33', '(4 − 4 × ⅓) ÷ 8 = 33%']);
});
