/** Following and projecting attempts at a meeting's puzzle. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openSimulatedClass } from '../../../../../tools/bench/support/simulated-class.ts';
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

const puzzle = 'accept-everything';
const SOLUTION = shortestSolution(ALL_PROTOCOLS, puzzle);
const BEGUN = SOLUTION.slice(0, 2);
let live;

const send = (name, request) => live.students[0].socket.emitWithAck(name, request);
const report = (moves, more = {}) => send('puzzleProgress', { puzzle, moves, lost: false, hinted: false, ...more });
const begun = async () =>
  (await live.ask('puzzleAttempts', {})).attempts.filter(({ status }) => status !== 'not-begun');
const show = (attempt) => live.teach({ type: 'show-attempt', puzzle, attempt });

beforeEach(async () => {
  live = await openSimulatedClass(['idle', 'idle'], 'progress', 50);
  await live.pass(2);
  await live.teach({ type: 'go', from: 0, to: 2 });
  await live.pass(1);
});
afterEach(() => live.stop());

test('a discussion straight after the puzzle opens with the misconception that it refuted', async () => {
  const { steps } = (await live.view()).agenda;
  await live.teach({ type: 'set-steps', steps: steps.filter(({ kind }) => kind !== 'battles') });
  await live.teach({ type: 'go', from: 2, to: 3 });
  await live.teach({ type: 'open-moment' });
  const { question } = (await live.ask('discussion', {})).notes;
  expect(Object.values(question.explanation.misconceptions)).toContain('lower-may-be-accepted');
});

test('a student’s puzzle progress report changes no view and no mark, and the dashboard fetches it only once', async () => {
  const everything = async () => [await live.view(), await live.ask('marks', { scope: { meeting: 1 } })];
  const before = await everything();
  const first = await live.ask('puzzleAttempts', {});
  expect(first.attempts.map(({ status }) => status)).toEqual(['not-begun', 'not-begun']);
  await report(SOLUTION, { hinted: true });
  const second = await live.ask('puzzleAttempts', { since: first.revision });
  expect(second.attempts).toMatchObject([{ status: 'working', moves: SOLUTION, hinted: true }]);
  expect((await live.ask('puzzleAttempts', { since: second.revision })).attempts).toEqual([]);
  expect((await live.ask('puzzleAttempts', { since: second.revision + 99 })).attempts).toHaveLength(2);
  expect(await everything()).toEqual(before);
});

test('a student is flagged as stuck at a dead end, after a minute without a move, or after many retries', async () => {
  await report(BEGUN, { lost: true });
  await live.pass(20);
  expect(await begun()).toMatchObject([{ status: 'stuck', why: 'dead-end' }]);
  await report([]);
  expect(await begun()).toMatchObject([{ status: 'working' }]);
  await live.pass(60);
  await report([]);
  expect(await begun()).toMatchObject([{ why: 'idle' }]);
  for (let i = 0; i < 8; i += 1) await report(i % 2 === 0 ? BEGUN : []);
  expect(await begun()).toMatchObject([{ why: 'retrying' }]);
  await send('study', { id: 'a-solution', command: { type: 'solve', puzzle, moves: SOLUTION } });
  expect(await begun()).toMatchObject([{ status: 'solved', moves: SOLUTION }]);
});

test('illegal moves, another puzzle and a closed puzzle are refused', async () => {
  expect(await report(['x99'])).toMatchObject({ code: 'not-offered' });
  expect(await report([], { puzzle: 'figure-8' })).toMatchObject({ code: 'not-offered' });
  await expect(show({ moves: ['x99'] })).rejects.toThrow('not-offered');
  await expect(show({ moves: BEGUN, at: 3 })).rejects.toThrow('not-offered');
  await expect(show({ moves: BEGUN, model: true })).rejects.toThrow('not-solved');
  await live.teach({ type: 'go', from: 2, to: 1 });
  expect(await report(BEGUN)).toMatchObject({ code: 'not-offered' });
  await expect(show({ moves: BEGUN })).rejects.toThrow('not-offered');
});

test('the next puzzle starts with empty boards', async () => {
  await report(BEGUN);
  const { steps } = (await live.view()).agenda;
  await live.teach({ type: 'set-steps', steps: steps.with(2, { ...steps[2], puzzle: 'no-report' }) });
  expect(await begun()).toEqual([]);
});

test('an unfinished attempt or a model solution is projected without a name, although nobody has solved it', async () => {
  for (const attempt of [
    { moves: BEGUN, at: 1 },
    { moves: SOLUTION, at: 0, model: true },
  ]) {
    await show(attempt);
    expect((await live.view()).warmUp).toEqual({ puzzle, solved: 0, shown: { ...attempt, name: null } });
  }
  await live.teach({ type: 'show-solution', on: false });
  expect((await live.view()).warmUp.shown).toBeNull();
});
