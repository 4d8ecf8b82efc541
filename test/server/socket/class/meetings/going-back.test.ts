/** A class of simulated students goes back and forth through its agenda on a real server. */
import { expect, onTestFinished, test } from 'vitest';
import { openSimulatedClass } from '../../../../../tools/bench/support/simulated-class.ts';

const HABITS = ['correct', 'correct', 'correct', 'correct', 'correct', 'guesser'];

async function classWith(kinds) {
  const live = await openSimulatedClass(HABITS, kinds, 20);
  onTestFinished(live.stop);
  const seen = { room: null };
  live.students[0].socket.on('room', (view) => (seen.room = view));
  await live.teach({ type: 'set-steps', steps: kinds.split(' ').map((kind) => ({ kind, minutes: 3 })) });
  await live.pass(2);
  async function go(to, seconds = 2) {
    await live.teach({ type: 'go', from: (await live.view()).agenda.at, to });
    await live.pass(seconds);
  }
  return { ...live, seen, go };
}

test.each(['missions', 'play'])(
  'going back from %s pauses the games, and they resume where they were',
  async (kind) => {
    const { go, seen, view, pass } = await classWith(`arrive brief discuss ${kind} end`);
    await go(3, 20);
    const { session } = seen.room.game;
    const recordOf = async () => (await view()).played.map((game) => game.session);
    for (const to of [2, 1, 2]) {
      await go(to, 200);
      expect(seen.room).toMatchObject({ phase: 'playing', frozen: true, game: { session } });
    }
    await go(3);
    expect(seen.room).toMatchObject({ phase: 'playing', frozen: false, game: { session } });
    expect(await recordOf()).toEqual([session]);
    await pass(5);
    await go(4);
    expect(seen.room.phase).not.toBe('playing');
  },
);

test('walking back to the start and forwards again starts no game, and changes no mark', async () => {
  const { go, view, ask } = await classWith('arrive warm-up missions discuss play ticket end');
  for (const [to, seconds] of [60, 120, 2, 60, 300, 2].entries()) await go(to + 1, seconds);
  const outcome = async () => [(await ask('marks', { scope: { meeting: 1 } })).marks, (await view()).played];
  const before = await outcome();
  expect(Object.values(before[0]).map(({ graded }) => graded.answered)).toEqual(HABITS.map(() => 5));
  for (const to of [5, 4, 3, 2, 1, 0, 1, 2, 3, 4, 5, 6]) await go(to);
  expect(await outcome()).toEqual(before);
});

test('returning to the missions step starts no game until the instructor asks for the next night', async () => {
  const { go, seen } = await classWith('arrive missions end');
  await go(1, 10);
  await go(2);
  await go(1, 60);
  expect(seen.room.phase).not.toBe('playing');
  await go(1, 5);
  expect(seen.room).toMatchObject({ phase: 'playing', campaign: { night: 2 } });
});

test('no room starts its next night while the instructor has put new nights on hold', async () => {
  const { go, seen, teach, pass } = await classWith('arrive missions end');
  await go(1);
  await teach({ type: 'hold-nights', on: true });
  await pass(400);
  expect(seen.room).toMatchObject({ phase: 'over', game: { header: { mission: 1 } } });
  await teach({ type: 'hold-nights', on: false });
  await pass(3);
  expect(seen.room).toMatchObject({ phase: 'playing', game: { header: { mission: 2 } } });
});

test('removing an agenda step whose games are paused ends those games', async () => {
  const { go, seen, view, teach, pass } = await classWith('arrive brief play end');
  await go(2, 10);
  await go(1);
  await teach({ type: 'set-steps', steps: (await view()).agenda.steps.toSpliced(2, 1) });
  await pass(2);
  expect(seen.room).toMatchObject({ phase: 'over', frozen: false });
});
