/** What is deleted leaves the file: soon, and in steps between which others are served. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { connect, pragma } from '#server/store/sqlite.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { eventually } from '../support/eventually.ts';
import { startServer } from '../support/live-server.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { openWithConnection } from '../support/sqlite-connection.ts';
import { append, linesOf } from '../support/store-contract.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const MINUTE = 60_000;
let file: string;
beforeEach(() => {
  file = path.join(temporaryFolder(), 'games.db');
});
afterEach(() => {
  vi.useRealTimers();
});

/** All that lies on the disk, the write-ahead log included. */
function onDisk(): string {
  const folder = path.dirname(file);
  return readdirSync(folder)
    .map((name) => readFileSync(path.join(folder, name), 'utf8'))
    .join('');
}

test('a name that is forgotten or replaced is gone from the disk within a minute, while the server runs', async () => {
  vi.useFakeTimers();
  const store = sqliteStore(file);
  const names = Array.from({ length: 500 }, (_, i) => [`m${i}`, `Forgotten ${'x'.repeat(i % 20)}`] as const);
  await store.setNames('a', new Map(names));
  await store.setName('b', 'm1', 'Replaced');
  await store.setName('b', 'm2', 'Remaining');
  await vi.advanceTimersByTimeAsync(MINUTE);
  expect(onDisk()).toContain('Forgotten');

  for (const [member] of names) await store.forgetName('a', member);
  await store.setName('b', 'm1', 'Ann');
  await vi.advanceTimersByTimeAsync(MINUTE);
  expect(onDisk()).toContain('Remaining');
  expect(onDisk()).not.toMatch(/Forgotten|Replaced/);
  await store.close();
});

test('a long game is deleted in small steps, and its space comes back', async () => {
  vi.useFakeTimers();
  const { store, db } = openWithConnection(file);
  const rows = db.prepare(`SELECT count(*) AS count FROM log WHERE stream = 'long'`);
  const length = 5000;
  await store.commit(Array.from({ length }, (_, after) => append('long', after)));
  await store.commit([append('other', 0)]);
  await vi.advanceTimersByTimeAsync(MINUTE);
  const { size } = statSync(file);
  await store.remove('long');
  expect(await store.read('long')).toEqual([]);
  expect(await store.commit([append('long', 0)])).toEqual(['kept']);

  let steps = 0;
  for (let left = length + 1; left > 1; steps += 1) {
    expect(rows.get().count).toBe(left);
    await vi.advanceTimersToNextTimerAsync();
    expect(await store.commit([append('other', steps + 1)])).toEqual(['kept']);
    expect(left - (rows.get().count ?? 0)).toBeLessThanOrEqual(500);
    left = rows.get().count ?? 0;
  }
  await vi.advanceTimersByTimeAsync(MINUTE);
  expect(statSync(file).size).toBeLessThan(size / 4);
  expect(await linesOf(store, 'long')).toEqual(append('long', 0).lines);
  expect(await linesOf(store, 'other')).toHaveLength(steps + 1);
  await store.close();
});

test('deleted data that a stopped server left on the disk is purged by the next server', async () => {
  vi.useFakeTimers();
  const before = sqliteStore(file);
  await before.commit([{ stream: 'old', after: 0, lines: ['"Forgotten"'], commands: [] }]);
  await before.remove('old');
  await before.close();
  expect(onDisk()).toContain('Forgotten');
  const store = sqliteStore(file);
  await vi.advanceTimersByTimeAsync(MINUTE);
  expect(onDisk()).not.toContain('Forgotten');
  await store.close();
});

test('an older database file gets incremental auto-vacuum, and keeps its data', async () => {
  const before = sqliteStore(file);
  await before.commit([append('a', 0, 3)]);
  await before.close();
  const db = connect(file);
  db.exec('PRAGMA journal_mode = DELETE');
  db.exec('PRAGMA auto_vacuum = NONE');
  db.exec('VACUUM');
  expect(pragma(db, 'auto_vacuum')).toBe(0);
  db.close();
  const opened = openWithConnection(file);
  expect(pragma(opened.db, 'auto_vacuum')).toBe(2);
  expect(pragma(opened.db, 'journal_mode')).toBe('wal');
  expect(await linesOf(opened.store, 'a')).toHaveLength(3);
  await opened.store.close();
});

test('an expired room is deleted soon after the server starts', async () => {
  const store = memoryStore(() => 0);
  await store.commit([append('room/OLD', 0)]);
  const server = await startServer({ store });
  await eventually(async () => (await store.lastAt('room/OLD')) === null, 'the end of the old room');
  await server.close();
});
