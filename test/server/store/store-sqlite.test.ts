import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { beforeEach, describe, expect, test } from 'vitest';
import { connect, errorCode, pragma } from '#server/store/sqlite.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { openWithConnection } from '../../support/sqlite-connection.ts';
import { append, linesOf, storeContract } from '../../support/store-contract.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let file: string;
beforeEach(() => {
  file = path.join(temporaryFolder(), 'games.db');
});

describe('the store in SQLite', () => {
  storeContract(() => sqliteStore(file));
});

describe('the file', () => {
  test('keeps its data when it is reopened, and accepts more', async () => {
    const before = sqliteStore(file);
    await before.commit([append('a', 0, 2, ['m1:one']), append('b', 0)]);
    await before.setName('a', 'm1', '王小明');
    const kept = await before.read('a');
    await before.close();

    const after = sqliteStore(file);
    expect(await after.read('a')).toEqual(kept);
    expect([...(await after.names('a'))]).toEqual([['m1', '王小明']]);
    expect(await after.commit([append('a', 2), append('b', 0)])).toEqual(['kept', 'stale']);
    await after.close();
  });

  test.each([
    [1, 'ALTER TABLE log DROP COLUMN sum; ALTER TABLE heads DROP COLUMN at'],
    [2, 'ALTER TABLE log DROP COLUMN sum'],
    [3, 'DROP TABLE dropped'],
    [4, ''],
  ])('is migrated from version %i, and none of its data expires at once', async (...args) => {
    const [version, sql] = args;
    const before = sqliteStore(file);
    await before.commit([append('a', 0, 2, ['m1:one'])]);
    await before.setName('a', 'm1', 'Ann');
    const kept = await before.read('a');
    await before.close();
    const db = connect(file);
    db.exec('ALTER TABLE heads DROP COLUMN sum; ALTER TABLE names DROP COLUMN sum');
    db.exec(`${sql}; PRAGMA user_version = ${version}`);
    db.close();
    const moment = Date.now();
    const after = sqliteStore(file);
    expect(await after.read('a')).toEqual(kept);
    expect([...(await after.names('a'))]).toEqual([['m1', 'Ann']]);
    expect(await after.idleSince(moment - 60_000)).toEqual([]);
    expect(await after.commit([append('a', 2)])).toEqual(['kept']);
    expect(await after.idleSince(Date.now() + 60_000)).toEqual(['a']);
    await after.close();
  });

  test('flushes every commit to the disk', async () => {
    const { store, db } = openWithConnection(file);
    expect(pragma(db, 'journal_mode')).toBe('wal');
    expect(pragma(db, 'synchronous')).toBe(2);
    await store.close();
  });

  test('gets its folder created if that is missing', async () => {
    file = path.join(path.dirname(file), 'a', 'b', 'games.db');
    await sqliteStore(file).close();
    expect(existsSync(file)).toBe(true);
  });

  test('keeps one of two appends at the same position, and both handles read it', async () => {
    const one = sqliteStore(file);
    const two = sqliteStore(file);
    const results = await Promise.all([one.commit([append('a', 0, 1)]), two.commit([append('a', 0, 2)])]);
    expect(results).toEqual([['kept'], ['stale']]);
    expect(await two.commit([append('a', 1)])).toEqual(['kept']);
    expect(await one.commit([append('a', 1)])).toEqual(['stale']);
    for (const store of [one, two]) expect(await linesOf(store, 'a')).toEqual(append('a', 0, 2).lines);
    await one.close();
    await two.close();
  });

  test('keeps no byte of a name that was forgotten or replaced', async () => {
    const store = sqliteStore(file);
    await store.setName('a', 'm1', 'Forgotten Name');
    await store.setName('a', 'm2', 'Replaced Name');
    await store.setName('a', 'm3', 'Remaining Name');
    await store.forgetName('a', 'm1');
    await store.setName('a', 'm2', 'Ann');
    await store.close();
    const folder = path.dirname(file);
    const bytes = readdirSync(folder)
      .map((name) => readFileSync(path.join(folder, name), 'latin1'))
      .join('');
    expect(bytes).toContain('Remaining Name');
    expect(bytes).not.toContain('Forgotten Name');
    expect(bytes).not.toContain('Replaced Name');
  });
});

describe('a store that refuses to write', () => {
  const pages = (db: DatabaseSync) => Number(pragma(db, 'page_count'));

  interface Fault {
    readonly begin: (db: DatabaseSync) => unknown;
    readonly end: (db: DatabaseSync) => unknown;
    readonly code: string;
  }

  test.each<[string, Fault]>([
    [
      'the disk is full',
      {
        begin: (db) => db.exec(`PRAGMA max_page_count = ${pages(db) + 3}`),
        end: (db) => db.exec('PRAGMA max_page_count = 100000'),
        code: 'SQLITE_FULL',
      },
    ],
    [
      'it may only be read',
      {
        begin: (db) => db.exec('PRAGMA query_only = ON'),
        end: (db) => db.exec('PRAGMA query_only = OFF'),
        code: 'SQLITE_READONLY',
      },
    ],
  ])('%s: the commit is rejected whole, stored data stays readable, and writing recovers', async (...args) => {
    const [, { begin, end, code }] = args;
    const { store, db } = openWithConnection(file);
    await store.commit([append('a', 0, 2)]);
    begin(db);
    const many = [append('a', 2), append('b', 0), append('c', 0, 2000)];
    expect(await store.commit(many).catch(errorCode)).toBe(code);
    expect(await store.commit(many).catch(errorCode)).toBe(code);
    expect(await linesOf(store, 'a')).toEqual(append('a', 0, 2).lines);
    expect(await store.read('b')).toEqual([]);
    expect(await store.read('c')).toEqual([]);
    end(db);
    expect(await store.commit(many)).toEqual(['kept', 'kept', 'kept']);
    await store.close();

    const again = sqliteStore(file);
    expect(await linesOf(again, 'a')).toEqual(append('a', 0, 3).lines);
    expect(await linesOf(again, 'c')).toEqual(append('c', 0, 2000).lines);
    await again.close();
  });

  test('rejects a commit while another process locks the file, and accepts it afterwards', async () => {
    const { store, db } = openWithConnection(file);
    const other = connect(file);
    other.exec('BEGIN IMMEDIATE');
    expect(await store.commit([append('a', 0)]).catch(errorCode)).toBe('SQLITE_BUSY');
    expect(await store.setName('a', 'm1', 'Ann').catch(errorCode)).toBe('SQLITE_BUSY');
    expect(await store.read('a')).toEqual([]);
    other.exec('ROLLBACK');
    other.close();
    expect(await store.commit([append('a', 0)])).toEqual(['kept']);
    // Nobody is served while it waits for the lock.
    expect(pragma(db, 'busy_timeout')).toBeLessThanOrEqual(500);
    await store.close();
  });
});
