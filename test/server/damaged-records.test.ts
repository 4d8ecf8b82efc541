/** Damage to what is stored beside the logs: records, names, caches, heads and keys. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Client } from 'pg';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { backupCommand, restoreCommand } from '#server/commands/backup.ts';
import { linkKeyLoader } from '#server/http/signed-link.ts';
import { connect } from '#server/store/sqlite.ts';
import { damageLogger } from '#server/store/correct-row.ts';
import { databaseFileIn, openDataFolder } from '#server/store/open-data-folder.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { repairFile } from '#server/store/sqlite-repair.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { gradeFile } from '#client/class/marks/exports/grade-files.ts';
import { isInstalled } from '../../tools/programs.ts';
import { eventually } from '../support/eventually.ts';
import { PATIENCE_MS } from '../support/patience.ts';
import { newCluster, newDatabase } from '../support/postgres.ts';
import { isLong } from '../support/seeds.ts';
import { append, linesOf } from '../support/store-contract.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { entry, TermClass } from '../support/term-class.ts';

const ROSTER = [entry('Robert Lee', '001', 'lee@x.edu'), entry('Ann Wu', '002'), entry('Never Came', '003')];
const OVERRIDE = { type: 'adjust', columns: ['homework_1'], adjustment: { understanding: 90 } };

let warnings;
const log = { warn: (facts) => warnings.push(facts) };
beforeEach(() => {
  warnings = [];
});
afterEach(() => vi.unstubAllGlobals());

function inSqlite(file = databaseFileIn(temporaryFolder())) {
  return {
    file,
    open: () => {
      repairFile(file);
      return Promise.resolve(sqliteStore(file, Date.now, damageLogger(log)));
    },
    sql: (text) => {
      using db = connect(file);
      return Promise.resolve(db.prepare(text).all());
    },
  };
}

async function inPostgres(given?: string) {
  const address = given ?? (await newDatabase());
  return {
    open: () => openPostgres(address, log, { databaseMs: PATIENCE_MS }),
    sql: async (text) => {
      const client = new Client({ connectionString: address, options: '-c search_path=three_armies' });
      await client.connect();
      return (await client.query(text).finally(() => client.end())).rows;
    },
  };
}

const DATABASES = [
  ['SQLite', inSqlite, true],
  ['PostgreSQL', inPostgres, isInstalled('PostgreSQL')],
] as const;

for (const [kind, create, isThere] of DATABASES)
  describe.runIf(isThere)(`a class in ${kind}`, () => {
    let db, term, before;
    const state = async () => ({
      table: await term.table(),
      records: await term.records(),
      links: await term.instructor.request('links', {}),
      damaged: (await term.desk()).damaged,
    });
    const whileStopped = (text) => term.restart(() => db.sql(text).then(db.open));
    const everything = async () => JSON.stringify(await db.sql('SELECT stream, member, name FROM names'));

    beforeEach(async () => {
      db = await create();
      term = await TermClass.open(await db.open());
      await term.upload(ROSTER);
      await term.assign();
      await term.homework(1, { name: 'Robert Lee' }, [false, false, false]);
      await term.homework(1, { name: 'Ann Wu' }, [true, true, true]);
      await term.records({ ...OVERRIDE, record: 'r1' });
      await term.linkOf('r1');
      before = await state();
    });
    afterEach(() => term.close());

    const ROBERT = `WHERE member = 'record r1'`;
    const FLIPS = [
      `UPDATE names SET name = replace(name, ':90}}', ':80}}') ${ROBERT}`,
      `UPDATE names SET name = 'z' || substr(name, 2) ${ROBERT}`,
      `UPDATE names SET member = 'record r5' ${ROBERT}`,
      `UPDATE names SET stream = 's' || substr(stream, 2) ${ROBERT}`,
      `UPDATE names SET sum = (sum | 4) - (sum & 4) ${ROBERT}`,
      `UPDATE names SET name = 'Ann Wt' WHERE member = 'p2'`,
      `UPDATE names SET name = '2' WHERE member = 'records'`,
    ];

    test('one flipped bit in a value, a key or a checksum loses nothing, and the log names the class', async () => {
      for (const flip of FLIPS) {
        warnings = [];
        await whileStopped(flip);
        expect(await state(), flip).toEqual(before);
        expect(warnings, flip).toMatchObject([{ class: term.code }]);
        await db.sql(flip);
        await term.restart(db.open);
        expect(await state(), flip).toEqual(before);
      }
    });

    test('deleting a student also erases a row whose key has a flipped bit', async () => {
      await db.sql(FLIPS[3]);
      await db.sql(`UPDATE names SET member = 'q1' WHERE member = 'p1'`);
      await term.records({ type: 'delete', record: 'r1' });
      expect(await everything()).not.toMatch(/Robert|lee@/);
    });

    const GARBLE = `UPDATE names SET name = replace(name, '"pseudonyms"', '~~~~~~~~~~~~')`;

    test('a running server restores worse damage from memory', async () => {
      await db.sql(`${GARBLE}, member = '~~~~~~~~~' ${ROBERT}`);
      await db.sql(`UPDATE names SET name = '~~~' WHERE name = 'Ann Wu'`);
      await term.restart(db.open);
      expect(await state()).toEqual(before);
      expect(await everything()).not.toContain('~~~');
    });

    test('a record that is beyond repair is reported, exported as blank, and can be restored', async () => {
      await whileStopped(`${GARBLE} ${ROBERT}`);
      expect(term.logged).toMatchObject([{ class: term.code, records: ['r1'] }]);
      // Neither other changes nor a restart make the damage disappear.
      await term.upload(ROSTER);
      await term.restart(db.open);
      const remains = expect.stringContaining('"understanding":90');
      expect((await term.desk()).damaged).toEqual([{ record: 'r1', name: 'Robert Lee', remains }]);
      expect(await term.table()).toEqual([['Robert Lee', 'damaged'], ...before.table.slice(1)]);
      const options = { code: term.code, columns: ['homework_1'], title: null, details: null };
      const book = await term.book();
      vi.stubGlobal('navigator', { language: 'en' });
      expect(gradeFile(book, { ...options, format: 'spreadsheet' }).text).toMatch(/Robert Lee.*damaged/);
      expect(gradeFile(book, { ...options, format: 'moodle' }).text).toMatch(/^001,\r?$/m);

      await term.records({ ...OVERRIDE, record: 'r1' });
      await term.records({ type: 'restored', record: 'r1' });
      await term.restart(db.open);
      // The PIN and the browsers were lost with the record.
      const records = before.records.with(0, { ...before.records[0], needsLink: true });
      expect(await state()).toEqual({ ...before, records, links: expect.anything() });
      expect(await everything()).not.toContain('~~~');
    });

    test.each([
      ['a student who never came', `${GARBLE} WHERE member = 'record r3'`, 'Never Came'],
      ['a record whose key is damaged too', `${GARBLE}, member = '~~~~~~~~~' ${ROBERT}`, 'Robert Lee'],
      ['a record that has vanished', `DELETE FROM names ${ROBERT}`, 'Robert Lee'],
      ['a typed name', `UPDATE names SET name = 'Ann ~~~' WHERE name = 'Ann Wu'`, 'Ann Wu'],
    ])(
      'the dashboard reports damage for %s, and deleting the student erases the damaged data',
      async (_what, damage, name) => {
        await whileStopped(damage);
        const { damaged } = await term.desk();
        // Nothing links the pseudonyms of a record that has vanished, so each is reported.
        expect(new Set(damaged.map((one) => one.name))).toEqual(new Set([name]));
        for (const { record } of damaged) await term.records({ type: 'delete', record });
        await term.restart(db.open);
        expect((await term.desk()).damaged).toBeUndefined();
        expect(await everything()).not.toMatch(new RegExp(`~~~|${name}`));
      },
    );
  });

for (const [kind, create, isThere] of DATABASES)
  describe.runIf(isThere)(`a store in ${kind}`, () => {
    test('the key that signs replay links survives a flipped bit', async () => {
      const db = await create();
      const store = await db.open();
      onTestFinished(store.close);
      const key = await linkKeyLoader(store)();
      await db.sql(`UPDATE log SET lines = replace(lines, '"key"', '"kex"')`);
      expect(await linkKeyLoader(store)()).toEqual(key);
    });

    test('a row that nobody reads is corrected by the regular check', async () => {
      const db = await create();
      const store = await db.open();
      onTestFinished(store.close);
      await store.setName('room/A', 'm1', 'Ann');
      await db.sql(`UPDATE names SET name = 'Ano'`);
      await store.scrub();
      expect(await db.sql('SELECT name FROM names')).toEqual([{ name: 'Ann' }]);
    });
  });

const NAMES = new Map(['Ann', '王小明 90', 'Cy'].map((name, i) => [`record r${i}`, name]));
const STREAMS = ['class/A', 'roster/A', 'roster/B'];

async function fill(store) {
  await store.commit([append('class/A', 0)]);
  for (const stream of STREAMS) await store.setNames(stream, NAMES);
  await store.close();
}

test('any bit of a row in a SQLite file can flip, including those that give its length and types', async () => {
  const db = inSqlite();
  await fill(await db.open());
  const bytes = readFileSync(db.file);
  const row = Buffer.from('roster/Arecord r1王小明 90');
  // The header has 6 bytes, and the checksum at least 4.
  const bits = Array.from({ length: 8 * (6 + row.length + 4) }, (_, i) => 8 * (bytes.indexOf(row) - 6) + i);
  for (const bit of bits.filter((_, i) => isLong || i < 48 || i % 7 === 0)) {
    const flipped = Buffer.from(bytes);
    flipped[bit >> 3] ^= 1 << (bit & 7);
    writeFileSync(db.file, flipped);
    const repair = repairFile(db.file);
    if (repair !== null) rmSync(repair.original);
    const store = sqliteStore(db.file);
    for (const stream of STREAMS) {
      expect(await store.names(stream), `bit ${bit}`).toEqual(NAMES);
      expect(await store.damagedNames(stream), `bit ${bit}`).toEqual(new Map());
    }
    await store.close();
  }
});

test.runIf(isInstalled('PostgreSQL'))(
  'flipped bits in PostgreSQL’s files are corrected in the `names` and `heads` tables',
  async () => {
    const folder = path.join(temporaryFolder(), 'cluster');
    const cluster = await newCluster(folder);
    onTestFinished(cluster.stop);
    const db = await inPostgres(cluster.address);
    const first = await db.open();
    await first.commit([append('class/B', 0, 2)]);
    await fill(first);
    const [files] = await db.sql(
      `SELECT pg_relation_filepath('names') AS names, pg_relation_filepath('heads') AS heads`,
    );
    await db.sql('CHECKPOINT');
    cluster.stop();
    const flip = (table, text, offset, mask) => {
      const file = path.join(folder, 'data', files[table]);
      const bytes = readFileSync(file);
      bytes[bytes.lastIndexOf(text) + offset] ^= mask;
      writeFileSync(file, bytes);
    };
    flip('names', '王小明', 0, 0x80);
    flip('names', 'roster/A', 2, 0x80);
    flip('names', 'roster/B', 7, 0x02);
    flip('heads', 'class/A', 8, 0x04);
    flip('heads', 'class/B', 0, 0x10);
    cluster.start();

    const store = await db.open();
    onTestFinished(store.close);
    await store.scrub();
    for (const stream of STREAMS) expect(await store.names(stream)).toEqual(NAMES);
    expect(await linesOf(store, 'class/A')).toHaveLength(1);
    expect(await linesOf(store, 'class/B')).toHaveLength(2);
    expect(await store.commit([append('class/A', 1), append('class/B', 2)])).toEqual(['kept', 'kept']);
  },
);

test('a server logs the class whose row its SQLite thread has corrected', async () => {
  const folder = temporaryFolder();
  const db = inSqlite(databaseFileIn(folder));
  await fill(await db.open());
  await db.sql(`UPDATE names SET name = 'Ano' WHERE name = 'Ann' AND stream = 'roster/B'`);
  const store = await openDataFolder(folder, log);
  onTestFinished(store.close);
  expect(await store.names('roster/B')).toEqual(NAMES);
  await eventually(() => warnings.length > 0, 'a warning');
  expect(warnings).toEqual([{ stream: 'roster/B', class: 'B' }]);
});

test('backup and restore name the damage that the file holds', async () => {
  const data = temporaryFolder();
  const cwd = temporaryFolder();
  const db = inSqlite(databaseFileIn(data));
  await fill(await db.open());
  vi.spyOn(console, 'log').mockReturnValue();
  const error = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => vi.restoreAllMocks());
  await backupCommand.run({ data }, ['whole'], { cwd });
  expect(error).not.toHaveBeenCalled();

  await db.sql(`UPDATE names SET name = 'Ano' WHERE name = 'Ann' AND stream = 'roster/A'`);
  await db.sql(`UPDATE names SET name = '~~~' WHERE name = 'Ann' AND stream = 'roster/B'`);
  for (const command of [backupCommand, restoreCommand]) {
    error.mockClear();
    await command.run({ data }, ['damaged'], { cwd });
    expect(error.mock.calls.join('\n')).toMatch(/corrects, in: roster\/A\.\n.*beyond repair, in: roster\/B\./);
  }
});
