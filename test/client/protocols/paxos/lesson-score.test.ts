/** What the red army reads of its score. */
import { cleanup, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import LessonScore from '#client/protocols/paxos/lessons/LessonScore.svelte';
import type { DelayScore } from '#shared/protocols/paxos/lessons/score.ts';

beforeEach(() => {
  language.choose('en');
});
afterEach(cleanup);

const scored = (of: DelayScore['lack']['of'], most: number): DelayScore => ({
  stopped: 7,
  lack: { of, most, quorum: 2 },
});

function words(name: RegExp, score: DelayScore | null, best: number | null, budget: number | null = null): string {
  render(LessonScore, { score, delay: 60_000, budget, best });
  return screen.getByRole('group', { name }).textContent;
}

test('the red army’s score is shown with the best so far, and with why no time could be chosen', () => {
  const said = words(/^Score: 7$/, scored('promises', 1), 5);
  expect(said).toContain('Best so far: 5');
  expect(said).toContain('in the first 60 seconds');
  expect(said).toContain('Proposing takes 2 promises for one number, and no officer got more than 1.');
});

test('a score that equals the best is called the best so far', () => {
  const said = words(/^Score: 7$/, scored('votes', 1), 7);
  expect(said).toContain('That’s your best so far.');
  expect(said).toContain('2 generals must accept under one number, and no more than 1 did.');
});

test.each([
  [6, true],
  [7, false],
])('advice on the budget appears only if a score of 7 exceeds it (budget %i, advice: %s)', (budget, advised) => {
  expect(words(/^Score: 7$/, scored('votes', 1), 7, budget).includes(`your budget was ${budget}`)).toBe(advised);
});

test('a game without a score has no explanation, and still shows the best of earlier games', () => {
  const said = words(/^No score$/, null, 5);
  expect(said).toContain('Best so far: 5');
  expect(said).not.toContain('Why');
});

test('no best score is shown if no game was ever scored', () => {
  expect(words(/^No score$/, null, null)).not.toMatch(/best/i);
});

test('the score and its explanation are translated into Chinese', () => {
  language.choose('zh');
  const said = words(/^得分：7$/, scored('promises', 1), 7);
  expect(said).toContain('这是你的最好成绩');
  expect(said).toContain('2 个将军在同一编号下承诺');
});
