/** A term on a data folder, opened again three years later. */
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { InProcessServer } from '../../tools/bench/support/in-process-server.ts';
import { LIMITS } from '#server/limits/limits.ts';
import { backUp, restoreBackup } from '#server/store/backup.ts';
import { heartbeatIn } from '#server/store/heartbeat-file.ts';
import { databaseFileIn } from '#server/store/open-data-folder.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { BattleClass } from '../support/battle-class.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const DAY = 86_400_000;
const THREE_YEARS = 3 * 365 * DAY;
const VOTE = { kind: 'vote', reasons: true, question: { text: 'Which?', options: ['This', 'That'], answer: 0 } };
const STEPS = [{ kind: 'arrive' }, { kind: 'battles' }, VOTE, { kind: 'ticket' }, { kind: 'end' }];

/** Two weeks, each with a finished battle, one that is cut short, a vote with reasons, an exit ticket and a homework. */
async function taughtTerm() {
  const live = await BattleClass.open('three years');
  await live.arrive(2, 'correct', { pace: [500, 1000] });
  for (const week of [1, 2]) {
    await live.teach({ type: 'set-steps', steps: STEPS.map((step) => ({ minutes: 5, ...step })) });
    await live.restart();
    await live.pass(3);
    await live.next();
    await live.pass(400, () => live.classroom.state.games.length === 2 * week);
    await live.next();
    for (const stage of ['talk', 'second-vote'])
      await live.teach({ type: 'advance-discussion', discussion: week, stage });
    for (const step of [2, 3]) await live.pass(20 * step).then(() => live.next());
    const task = { kind: 'questions', concepts: ['promising'], count: 3 };
    await live.teach({ type: 'assign', task, title: null, until: live.server.wallTime() + 60_000 });
    await live.teach({ type: 'next-meeting', from: week });
    await live.pass(70);
  }
  return live;
}

async function contentsOf(server, { code, token }) {
  const line = server.connect();
  const { played } = (await line.ask('enterClass', { code, token })).class;
  const games = [];
  for (const { session } of played) games.push((await line.ask('session', { session })).text);
  const reasons = [];
  for (const meeting of [1, 2]) reasons.push(...(await line.ask('meeting', { meeting })).meeting.votes[0].reasons);
  return { rows: (await line.ask('gradebook', {})).gradebook.rows, games, reasons };
}

/** The term's store as a data folder, last used at the term's time. */
async function folderOf({ server }, code) {
  const folder = temporaryFolder();
  const store = sqliteStore(databaseFileIn(folder), server.wallTime);
  const logs = await server.store.idleSince(Infinity);
  for (const stream of logs)
    await store.commit((await server.store.read(stream)).map((chunk) => ({ stream, ...chunk })));
  for (const stream of [...logs, `roster/${code}`, `reasons/${code}`])
    await store.setNames(stream, await server.store.names(stream));
  await store.close();
  await heartbeatIn(folder).beat(server.wallTime());
  return folder;
}

/** A server that starts three years after the term, and has deleted what has expired. */
async function serverOn(folder) {
  const clock = { now: () => 0 };
  const store = { ...sqliteStore(databaseFileIn(folder), () => clock.now()) };
  const server = new InProcessServer('later', store);
  clock.now = server.wallTime;
  await server.restart(THREE_YEARS);
  store.heartbeat = heartbeatIn(folder);
  await server.restart();
  // The clock is trusted once the server has run for a day.
  await server.host.deleteOld();
  await store.heartbeat.beat(server.wallTime() + DAY);
  await server.sleep(DAY, false);
  onTestFinished(() => server.host.stop().then(store.close));
  await server.host.deleteOld();
  return server;
}

async function restoredCopyOf(folder) {
  const file = path.join(temporaryFolder(), 'backup.db');
  const copy = temporaryFolder();
  expect(await backUp(folder, file)).toBeNull();
  expect(restoreBackup(copy, file)).toEqual({ before: null });
  return copy;
}

describe('three years after a term', () => {
  test('every mark, game and reason is there, and so it is after a backup and a restore', async () => {
    const live = await taughtTerm();
    const before = await contentsOf(live.server, live);
    expect([before.rows[0].marks.length, before.games.length, before.reasons.length]).toEqual([4, 4, 4]);
    const folder = await folderOf(live, live.code);
    for (const one of [await restoredCopyOf(folder), folder])
      expect(await contentsOf(await serverOn(one), live)).toEqual(before);
  });

  test('classDays deletes the class, but not from a backup that has just been restored', async () => {
    const live = await BattleClass.open('class days');
    await live.arrive(1);
    LIMITS.classDays = 180;
    onTestFinished(() => void (LIMITS.classDays = Infinity));
    const folder = await folderOf(live, live.code);
    const enter = async (one) =>
      (await serverOn(one)).connect().ask('enterClass', { code: live.code, token: live.token });
    expect(await enter(await restoredCopyOf(folder))).toMatchObject({ ok: true });
    expect(await enter(folder)).toMatchObject({ code: 'bad-token' });
  });
});
