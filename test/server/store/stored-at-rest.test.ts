/** What a large SQLite file costs, and how its damage is still found. */
import { closeSync, openSync, statSync, utimesSync, writeFileSync, writeSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { connect } from '#server/store/sqlite.ts';
import { backUp } from '#server/store/backup.ts';
import { databaseFileIn, openDataFolder } from '#server/store/open-data-folder.ts';
import { closeSeal, isSealed } from '#server/store/sqlite-seal.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { serverStoreContract } from '../../support/server-store-contract.ts';
import { openWithConnection } from '../../support/sqlite-connection.ts';
import { append, linesOf } from '../../support/store-contract.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe('in memory', () => serverStoreContract(() => memoryStore(Date.now)));
describe('in SQLite', () => serverStoreContract(() => sqliteStore(databaseFileIn(temporaryFolder()))));

/** A folder with 36 MB, which a server has closed in order. `start` says whether the file was repaired. */
async function largeFolder() {
  const folder = temporaryFolder();
  const file = databaseFileIn(folder);
  async function start() {
    const warnings = [];
    const store = await openDataFolder(folder, { warn: (facts) => warnings.push(facts) });
    return { store, isRepaired: warnings.some(({ broken }) => broken) };
  }
  const { store } = await start();
  const lines = [JSON.stringify('x'.repeat(36_000_000))];
  await store.commit([append('game', 0, 3), { stream: 'bulk', after: 0, lines, commands: [] }]);
  await store.close();
  const db = connect(file, { readOnly: true });
  const page = db.prepare(`SELECT pageno FROM dbstat WHERE name = 'heads'`).get().pageno;
  db.close();
  function damage() {
    const handle = openSync(file, 'r+');
    writeSync(handle, Buffer.alloc(12, 0xa5), 0, 12, (page - 1) * 4096);
    closeSync(handle);
  }
  return { folder, file, start, damage };
}

describe('a large file', () => {
  test('is sealed by an orderly stop, even after a backup, but not while a server has it', async () => {
    const { folder, file, start } = await largeFolder();
    expect(await backUp(folder, `${temporaryFolder()}/backup.db`)).toBeNull();
    expect(isSealed(file)).toBe(true);
    const { store } = await start();
    expect(isSealed(file)).toBe(false);
    await store.close();
  });

  test.each([
    ['by another program, which set its time back', (file, { atime, mtime }) => utimesSync(file, atime, mtime)],
    ['before a crash', (file) => writeFileSync(`${file}.seal`, '')],
  ])('is repaired at the start if it was damaged %s', async (_, afterwards) => {
    const { file, start, damage } = await largeFolder();
    const before = statSync(file);
    damage();
    afterwards(file, before);
    const { store, isRepaired } = await start();
    expect([isRepaired, await linesOf(store, 'game')]).toEqual([true, append('game', 0, 3).lines]);
    expect(await store.dueBy(0)).toContain('game');
    await store.close();
  });

  test('isn’t read at the start if it is sealed, and is repaired at the next once a read has met damage', async () => {
    const { file, start, damage } = await largeFolder();
    // A failing disk changes bytes without changing the file's times.
    damage();
    closeSeal(file);
    const first = await start();
    expect(first.isRepaired).toBe(false);
    await expect(first.store.read('game')).rejects.toThrow(/cannot be read/);
    await first.store.close();
    const second = await start();
    expect([second.isRepaired, await linesOf(second.store, 'game')]).toEqual([true, append('game', 0, 3).lines]);
    await second.store.close();
  });
});

test('each check of names takes a share, and goes on after a restart until it has corrected every row', async () => {
  const file = databaseFileIn(temporaryFolder());
  const { store, db } = openWithConnection(file);
  const names = new Map(Array.from({ length: 100 }, (_, i) => [`m${i}`, 'Ann']));
  for (const stream of ['class/A', 'class/B', 'class/C', 'roster/A', 'roster/B', 'roster/C', 'snapshot/A', 'ties/A'])
    await store.setNames(stream, names);
  db.exec(`UPDATE names SET name = 'Ano' WHERE stream = 'ties/A' AND member = 'm7'`);
  await store.close();
  const found = [];
  for (let check = 1; check <= 4; check += 1) {
    const again = sqliteStore(file, Date.now, (stream, outcome) => found.push([check, stream, outcome]));
    await again.scrub();
    await again.close();
  }
  expect(found).toEqual([[3, 'ties/A', 'corrected']]);
});
