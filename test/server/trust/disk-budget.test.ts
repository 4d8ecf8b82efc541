/** What stops and what goes on as the database approaches its disk budget. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { openDataFolder } from '#server/store/open-data-folder.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { newToken } from '#server/system/random-ids.ts';
import { DiskBudget } from '#server/limits/disk-budget.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { isInstalled } from '../../../tools/programs.ts';
import { eventually } from '../../support/eventually.ts';
import { postFork } from '../../support/forking.ts';
import { instructorAt, studentsAt } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer } from '../../support/live-server.ts';
import { seatTable } from '../../support/live-table.ts';
import { TEST_LIMITS } from '../../support/patience.ts';
import { newDatabase } from '../../support/postgres.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const FULL = { ok: false, code: 'storage-full' };
const quiet = { warn: () => undefined };

test('as the disk fills, new rooms are refused, then moves outside classes; classes go on, and freeing space restores all', async () => {
  let used = 0;
  const store = { ...memoryStore(Date.now), diskUse: () => Promise.resolve({ used, free: Infinity }) };
  const server = await startServer({ store, limits: { diskBytes: 100 } });
  onTestFinished(server.close);
  const use = async (bytes: number) => {
    used = bytes;
    const metrics = async () => (await fetch(`${server.origin}/metrics`)).text();
    await eventually(async () => (await metrics()).includes(`disk_budget_ratio ${bytes / 100}\n`), 'a measurement');
  };
  const { host, at } = await seatTable(server);
  const instructor = instructorAt(server);
  const code = await instructor.openClass();
  const newcomer = new LivePlayer(server.origin, 'Ada');

  await use(90);
  expect(await newcomer.request('open', { name: 'Ada' })).toMatchObject(FULL);
  expect(await newcomer.request('openClass', { token: newToken() })).toMatchObject(FULL);
  const fork = await postFork(server, { name: 'Ada', seat: null, token: newToken(), text: '{}' });
  expect(fork).toMatchObject({ status: 507, body: FULL });
  await at('P1').do({ type: 'prepare', to: ['A1'], n: 1 });

  await use(150);
  expect(await at('P1').act({ type: 'prepare', to: ['A1'], n: 4 })).toMatchObject(FULL);
  await host.do({ type: 'end' });
  await studentsAt(server, code, 2);
  await instructor.rule({ type: 'seat', all: true });
  expect(instructor.desk.rooms).toHaveLength(1);
  for (const room of instructor.desk.rooms) await instructor.begin(room);

  await use(50);
  expect(await newcomer.request('open', { name: 'Ada' })).toMatchObject({ ok: true });
});

test('without a budget, the disk is the limit, and the log warns once', async () => {
  const warn = vi.fn();
  const disk = new DiskBudget(0, () => Promise.resolve({ used: 95, free: 5 }), { warn });
  await disk.refresh();
  await disk.refresh();
  expect([disk.isNearlyFull, disk.isFull, warn.mock.calls.length]).toEqual([true, false, 1]);
});

const STORES = {
  SQLite: () => openDataFolder(temporaryFolder(), quiet),
  PostgreSQL: async () => openPostgres(await newDatabase(), quiet, TEST_LIMITS),
};

test.for(Object.keys(STORES))('the disk use reported by %s grows with the data written', async (kind, { skip }) => {
  skip(kind === 'PostgreSQL' && !isInstalled('PostgreSQL'));
  const store = await STORES[kind]();
  if (typeof store === 'string') throw new Error(store);
  onTestFinished(store.close);
  const used = async () => (await store.diskUse?.())?.used ?? 0;
  const before = await used();
  const lines = Array.from({ length: 10_000 }, () => JSON.stringify(newToken()));
  await store.commit([{ stream: 'a', after: 0, lines, commands: [] }]);
  expect((await used()) - before).toBeGreaterThan(200_000);
});
