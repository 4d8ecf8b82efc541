/** The lessons of two-phase commit on a real server: in a room, and as assignments. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { fakeClock, type FakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { newToken } from '#server/system/random-ids.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { NEWEST_GENERATOR } from '#shared/learning/questions/question.ts';
import { lessons } from '#shared/protocols/two-phase-commit/lessons/lessons.ts';
import { oneRaid } from '#shared/protocols/two-phase-commit/lessons/one-raid.ts';
import { PIN } from '../../support/by-name.ts';
import { promptOf } from '../../support/any-committer.ts';
import { instructorAt } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { allHeard } from '../../support/live-return.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { passTime } from '../../support/pass-time.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { twoPhaseCommit } from '#shared/protocols/two-phase-commit/index.ts';

let clock: FakeClock;
let server: LiveServer;
const open: { close: () => void }[] = [];

beforeEach(async () => {
  clock = fakeClock();
  server = await startServer({ clock });
});
afterEach(async () => {
  for (const one of open.splice(0)) one.close();
  await server.close();
});

function arrive(name: string): LivePlayer {
  const player = new LivePlayer(server.origin, name);
  open.push(player);
  return player;
}

/** Does what is asked, until the scene ends the game. */
async function finish(player: LivePlayer): Promise<void> {
  await player.until(() => player.room?.phase === 'playing', 'the game');
  await player.enter(true);
  for (let turns = 0; !player.view.ended; turns += 1) {
    if (turns > 100) throw new Error('the scene is stuck');
    const { view } = player;
    const question = cuedQuestion(twoPhaseCommit, view);
    const move = question === null ? promptOf(view) : { type: 'choose', step: view.cue?.step, option: question.key };
    await (move === null ? passTime(clock, 1000, [player]) : player.do(move));
    await allHeard(player);
  }
  await player.until(() => player.verdict !== null, 'the verdict');
}

test('a room plays a built-in lesson with the newest questions, and refuses any other scene', async () => {
  const player = arrive('Ada');
  const settings = lessonRoomSettings(twoPhaseCommit, oneRaid, false);
  await player.open(settings);
  for (const change of [{ scene: { steps: [{ do: 'play' }] } }, { armies: 2 }, { lesson: { id: 'crossing' } }]) {
    expect(await player.arrange({ type: 'settle', settings: { ...settings, ...change } })).toMatchObject({ ok: false });
  }
  for (const command of [{ type: 'sit', seat: 'A2' }, { type: 'fill' }, { type: 'start' }] as const) {
    expect(await player.arrange(command)).toMatchObject({ ok: true });
  }
  await finish(player);
  expect(player.view.header.generator).toBe(NEWEST_GENERATOR);
  expect(player.verdict?.verdict).toMatchObject({ outcome: 'blocked', violations: [] });
});

test.each(lessons.builtIn)(
  'the lesson $id can be assigned as homework, and is marked when it is finished',
  async ({ id, seats: [role], expect: { outcome } }) => {
    const instructor = instructorAt(server);
    open.push(instructor);
    const code = await instructor.openClass();
    const command = { type: 'assign', lesson: id, own: false, title: null, until: null } as const;
    expect(await instructor.request('teach', { id: instructor.newId(), command })).toMatchObject({ ok: true });
    const player = arrive('Li');
    const token = newToken();
    await player.request('attend', { code, token, name: 'Li', newPin: PIN, fromHome: true });
    const begun = await player.request('attempt', { code, assignment: 1, role, token });
    if (!begun.ok) expect.fail(begun.code);
    Object.assign(player, { code: begun.code, token: begun.token });
    await player.enter();
    await finish(player);
    await expect
      .poll(() => instructor.request('results', { assignment: 1 }), { timeout: PATIENCE_MS })
      .toMatchObject({
        attempts: [{ result: { outcome: outcome[0], goals: [true, true, true, true], broken: [] } }],
      });
  },
);
