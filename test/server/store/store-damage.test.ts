import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { connect, pragma } from '#server/store/sqlite.ts';
import { SCHEMA_VERSION } from '#server/store/sqlite-file.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { openWithConnection } from '../../support/sqlite-connection.ts';
import { append, lineAt, linesOf } from '../../support/store-contract.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let file: string;
beforeEach(() => {
  file = path.join(temporaryFolder(), 'games.db');
});

/** Does something to the file behind the store's back. */
function tamper(sql: string): void {
  const db = connect(file);
  db.exec(sql);
  db.close();
}

describe('a file that cannot be a store', () => {
  test('from a newer schema is refused with an error that names both versions, and is left unchanged', async () => {
    await sqliteStore(file).close();
    tamper(`PRAGMA user_version = ${SCHEMA_VERSION + 1}`);
    const bytes = readFileSync(file);
    expect(() => sqliteStore(file)).toThrow(
      new RegExp(`games\\.db cannot be opened: .*newer.*version ${SCHEMA_VERSION + 1}.* up to ${SCHEMA_VERSION}`),
    );
    expect(readFileSync(file)).toEqual(bytes);
  });

  test('that is no database is refused, and stays as it is', () => {
    writeFileSync(file, 'letters to the general\n'.repeat(100));
    const bytes = readFileSync(file);
    expect(() => sqliteStore(file)).toThrow(/games\.db cannot be opened: file is not a database/);
    expect(readFileSync(file)).toEqual(bytes);
  });

  test('that lost its tail is refused', async () => {
    const store = sqliteStore(file);
    await store.commit([append('a', 0, 1000)]);
    await store.close();
    const bytes = readFileSync(file);
    writeFileSync(file, bytes.subarray(0, bytes.length / 2));
    expect(() => sqliteStore(file)).toThrow(/games\.db cannot be opened: database disk image is malformed/);
  });
});

describe('a damaged stream', () => {
  beforeEach(async () => {
    const store = sqliteStore(file);
    await store.commit([append('a', 0, 2), append('b', 0)]);
    await store.commit([append('a', 2, 3), append('b', 1)]);
    await store.commit([append('a', 5), append('b', 2)]);
    await store.close();
  });

  const PART = `stream = 'a' AND after = 2`;
  test.each([
    ['a letter is another one', `UPDATE log SET lines = replace(lines, '"at":3', '"at":8') WHERE ${PART}`],
    ['a command is another one', `UPDATE log SET commands = 'm1:one' WHERE ${PART}`],
    ['a part is gone', `DELETE FROM log WHERE ${PART}`],
    ['a part is shorter', `UPDATE log SET lines = '1' WHERE ${PART}`],
    ['a part is longer', `UPDATE log SET lines = lines || char(10) WHERE ${PART}`],
    ['a part is no text', `UPDATE log SET lines = x'00ff' WHERE ${PART}`],
    ['a part is of another stream', `UPDATE log SET stream = 'b' WHERE ${PART}`],
    ['a part leads to itself', `UPDATE log SET prev = id WHERE ${PART}`],
    ['a part leads nowhere', `UPDATE log SET prev = 1000 WHERE ${PART}`],
    ['a part leads beyond 2⁵³', `UPDATE log SET prev = 1 << 62 WHERE ${PART}`],
    ['the parts before are cut off', `UPDATE log SET prev = NULL WHERE ${PART}`],
  ])('when %s, reading fails with the stream’s name, and another stream is still readable', async (_what, sql) => {
    tamper(sql);
    const store = sqliteStore(file);
    await expect(store.read('a')).rejects.toThrow(/^stream a cannot be read: /);
    expect(await linesOf(store, 'b')).toEqual([0, 1, 2].map((at) => lineAt('b', at)));
    expect(await store.commit([append('b', 3)])).toEqual(['kept']);
    await store.close();
  });

  test.each([
    ['is longer than its parts', 'length = 7'],
    ['seems empty', 'length = 0'],
    ['has a length above 2⁵³', 'length = 1 << 62'],
    ['ends in another stream', 'last = (SELECT max(id) FROM log)'],
  ])(
    'a head (the stream’s index row) that %s is rebuilt before the stream is read or appended to',
    async (_what, change) => {
      const store = sqliteStore(file);
      tamper(`UPDATE heads SET ${change} WHERE stream = 'a'`);
      expect(await linesOf(store, 'a')).toHaveLength(6);
      tamper(`UPDATE heads SET ${change} WHERE stream = 'a'`);
      expect(await store.commit([append('a', 6)])).toEqual(['kept']);
      expect(await linesOf(store, 'a')).toEqual([0, 1, 2, 3, 4, 5, 6].map((at) => lineAt('a', at)));
      await store.close();
    },
  );

  test('a text that has turned into a blob is still read', async () => {
    tamper(`UPDATE log SET lines = CAST(lines AS BLOB) WHERE ${PART}`);
    const store = sqliteStore(file);
    expect(await linesOf(store, 'a')).toEqual([0, 1, 2, 3, 4, 5].map((at) => lineAt('a', at)));
    await store.close();
  });

  test('an old row without a checksum is read, unless it is not valid JSON', async () => {
    tamper('UPDATE log SET sum = NULL');
    const before = sqliteStore(file);
    expect(await linesOf(before, 'a')).toEqual([0, 1, 2, 3, 4, 5].map((at) => lineAt('a', at)));
    await before.close();
    tamper(`UPDATE log SET lines = replace(lines, '"at":3', '"at:3') WHERE ${PART}`);
    const store = sqliteStore(file);
    await expect(store.read('a')).rejects.toThrow(/^stream a cannot be read: /);
    await store.close();
  });

  test('reading a corrupt database page is rejected with the stream’s name', async () => {
    const { store: whole, db } = openWithConnection(file);
    await whole.commit([append('c', 0, 1000)]);
    const [{ pageno = 0 } = {}] = db
      .prepare(`SELECT pageno FROM dbstat WHERE name = 'log' AND pagetype = 'leaf'`)
      .all();
    const size = Number(pragma(db, 'page_size'));
    await whole.close();
    const bytes = readFileSync(file);
    bytes.fill(0xa5, (pageno - 1) * size, pageno * size);
    writeFileSync(file, bytes);

    const store = sqliteStore(file);
    await expect(store.read('a')).rejects.toThrow(/^stream a cannot be read: database disk image is malformed/);
    await store.close();
  });
});

describe.each([
  [2, 'ALTER TABLE log DROP COLUMN sum; ALTER TABLE heads DROP COLUMN sum; ALTER TABLE names DROP COLUMN sum'],
  [3, 'UPDATE log SET sum = NULL; ALTER TABLE heads DROP COLUMN sum; ALTER TABLE names DROP COLUMN sum'],
  [4, 'UPDATE log SET sum = NULL; ALTER TABLE heads DROP COLUMN sum; ALTER TABLE names DROP COLUMN sum'],
  [5, 'UPDATE log SET sum = NULL; UPDATE heads SET sum = NULL; UPDATE names SET sum = NULL'],
])('a file of version %i with unchecked rows', (version, downgrade) => {
  test('gets checksums in every table, and a row that was already unreadable stays damaged', async () => {
    const old = sqliteStore(file);
    await old.commit(['row', 'head', 'unreadable', 'intact'].map((stream) => append(stream, 0, 2)));
    await old.setNames('intact', new Map(Object.entries({ m1: 'Ann', m2: '王小明' })));
    await old.close();
    tamper(`${downgrade}; PRAGMA user_version = ${version}`);
    tamper(`UPDATE log SET lines = replace(lines, '{', 'z') WHERE stream = 'unreadable'`);
    await sqliteStore(file).close();

    tamper(`
      UPDATE log SET lines = replace(lines, '"at":1', '"at":3') WHERE stream = 'row';
      UPDATE heads SET length = 0 WHERE stream = 'head';
      UPDATE names SET name = 'Anm' WHERE member = 'm1'`);
    const store = sqliteStore(file);
    for (const stream of ['row', 'unreadable']) await expect(store.read(stream)).rejects.toThrow(/corrupt/);
    expect(await linesOf(store, 'head')).toEqual(append('head', 0, 2).lines);
    expect(await linesOf(store, 'intact')).toEqual(append('intact', 0, 2).lines);
    expect([...(await store.names('intact'))]).toEqual([['m2', '王小明']]);
    await store.close();
  });
});

test('a corrupted name is left out, and a corrupted date does not make a stream look old', async () => {
  const store = sqliteStore(file, () => 5000);
  await store.commit([append('a', 0)]);
  await store.setName('a', 'm1', 'Ann');
  await store.setName('a', 'm2', 'Bea');
  tamper(`UPDATE names SET name = 'Ian' WHERE member = 'm1'; UPDATE heads SET at = 1`);
  expect([...(await store.names('a'))]).toEqual([['m2', 'Bea']]);
  expect(await store.lastAt('a')).toBe(5000);
  await store.close();
});
