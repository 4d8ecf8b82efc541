import { afterEach, beforeEach, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { shortestSolution } from '#shared/learning/puzzles/puzzles.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import type { PlayerView } from '#shared/protocols/two-phase-commit/view.ts';
import { promptOf } from '../../../../support/any-committer.ts';
import { PIN } from '../../../../support/by-name.ts';
import { instructorAt, type LiveInstructor } from '../../../../support/live-class.ts';
import { LivePlayer } from '../../../../support/live-player.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';
import { eventually } from '../../../../support/eventually.ts';

let server: LiveServer;
let instructor: LiveInstructor;
let player: LivePlayer;
let code: string;
let token: string;

beforeEach(async () => {
  server = await startServer();
  instructor = instructorAt(server);
  player = new LivePlayer(server.origin, 'Li');
  code = await instructor.openClass();
  token = newToken();
  await player.request('attend', { code, token, name: 'Li', newPin: PIN, fromHome: true });
});
afterEach(async () => {
  player.close();
  instructor.close();
  await server.close();
});

async function play(begun, isRight = true) {
  if (!begun.ok) expect.fail(begun.code);
  player.code = begun.code;
  player.token = begun.token;
  await player.enter();
  await player.until(() => player.room?.phase === 'playing', 'the game');
  await player.enter(true);
  const view = () => player.view as unknown as PlayerView;
  const isAsked = () => view().cue?.task === 'ask';
  while (!isAsked()) {
    const move = promptOf(view());
    if (move === null) await player.until(() => isAsked() || promptOf(view()) !== null, 'a prompt');
    else await player.do(move);
  }
  const { key, options } = cuedQuestion(twoPhaseCommit, view());
  await player.do({
    type: 'choose',
    step: view().cue?.step ?? 0,
    option: options.find(({ id }) => (id === key) === isRight).id,
  });
}

test('a lesson on two-phase commit is played at home and marked on its concepts', async () => {
  await instructor.rule({ type: 'assign', lesson: 'all-or-none', own: false, title: null, until: null });
  const begun = await player.request('attempt', { code, assignment: 1, role: 'P1', token });
  await play(begun);
  await instructor.until(() => instructor.desk.assignments[0]?.scored === 1, 'the result');
  expect(await instructor.request('marks', { scope: { assignment: 1 } })).toMatchObject({
    marks: { p1: { understanding: 100, participation: 100, byConcept: { unanimity: {} } } },
  });
});

test('its puzzles are graded by the share solved', async () => {
  const task = { kind: 'puzzles', puzzles: ['majority-commit', 'leave-after-yes'] } as const;
  await instructor.rule({ type: 'assign', task, title: null, until: null });
  const sheet = { code, assignment: 1, token };
  await player.request('beginWorksheet', sheet);
  const command = {
    type: 'solve',
    puzzle: 'majority-commit',
    moves: shortestSolution(PROTOCOLS, 'majority-commit'),
  } as const;
  await player.request('worksheet', { ...sheet, command });
  expect(await instructor.request('marks', { scope: { assignment: 1 } })).toMatchObject({
    marks: { p1: { understanding: 50, participation: 50 } },
  });
});

test.each([true, false])('a lesson of a chapter counts only if it reaches all its goals: %s', async (isRight) => {
  const task = { kind: 'course', items: ['majority-commit', 'all-or-none'], concepts: [] };
  await instructor.rule({ type: 'assign', task, title: null, until: null });
  const sheet = { code, assignment: 1, token };
  await player.request('beginWorksheet', sheet);
  const attempt = (lesson, more = {}) => player.request('attempt', { ...sheet, role: 'P1', lesson, ...more });
  expect(await attempt('the-notebook')).toMatchObject({ code: 'unknown-assignment' });
  expect(await attempt('all-or-none', { token: newToken() })).toMatchObject({ code: 'bad-token' });
  expect(await attempt('all-or-none', { role: 'A1' })).toMatchObject({ code: 'no-such-seat' });
  await play(await attempt('all-or-none'), isRight);
  const results = () => instructor.request('results', { assignment: 1 });
  await eventually(async () => (await results()).attempts[0].result !== null, 'the result');
  expect((await results()).worksheets).toMatchObject([
    { name: 'Li', solved: isRight ? ['all-or-none'] : [], grade: isRight ? 50 : 0 },
  ]);
});
