/** The store in PostgreSQL, against a real one of the tests' own. */
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Store } from '#shared/host/base/store.ts';
import { openPostgres } from '#server/store/open-postgres.ts';
import { isInstalled } from '../../../tools/programs.ts';
import { badLineTo } from '../../support/bad-line.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { newCluster, newDatabase, sql } from '../../support/postgres.ts';
import { append, lineAt, linesOf, storeContract } from '../../support/store-contract.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { serverStoreContract } from '../../support/server-store-contract.ts';

const EMPTY = ['heads', 'log', 'names', 'reviews'].map((table) => `DELETE FROM three_armies.${table}`).join(';');

const TO_VERSION_4 = `DROP TABLE three_armies.reviews, three_armies.heartbeat; DROP FUNCTION three_armies.make_due CASCADE;
  ALTER TABLE three_armies.names DROP COLUMN sum CASCADE; DROP FUNCTION three_armies.replace_name;
  UPDATE three_armies.version SET number = 4`;

const tryToOpen = (address: string) => openPostgres(address, { warn: () => undefined }, { databaseMs: PATIENCE_MS });

async function opened(address: string): Promise<Store> {
  const store = await tryToOpen(address);
  if (typeof store === 'string') throw new Error(store);
  return store;
}

describe.runIf(isInstalled('PostgreSQL'))('the store in PostgreSQL', () => {
  let address: string;
  let store: Store;
  beforeAll(async () => {
    address = await newDatabase();
    store = await opened(address);
  });
  afterAll(() => store.close());

  // To connect takes longer than most of the tests.
  async function emptied() {
    await sql(address, EMPTY);
    return { ...store, close: () => Promise.resolve() };
  }
  storeContract(emptied);
  serverStoreContract(emptied);

  test('the heartbeat says when a server last ran, unless its row has come back from a dump', async () => {
    const { heartbeat } = store;
    expect(await heartbeat.last()).toBeNull();
    for (const at of [1000, 2000]) await heartbeat.beat(at);
    expect(await heartbeat.last()).toBe(2000);
    await sql(
      address,
      'WITH dumped AS (DELETE FROM three_armies.heartbeat RETURNING *) INSERT INTO three_armies.heartbeat SELECT * FROM dumped',
    );
    expect(await heartbeat.last()).toBe('restored');
  });

  describe('two servers', () => {
    test('both find the tables when they start on an empty database at once', async () => {
      const fresh = await newDatabase();
      const stores = await Promise.all([1, 2, 3, 4].map(() => opened(fresh)));
      const kept = await Promise.all(stores.map((one) => one.commit([append('a', 0)])));
      expect(kept.flat().sort()).toEqual(['kept', 'stale', 'stale', 'stale']);
      for (const one of stores) await one.close();
    });

    test('never store half of a commit to two streams when they race', async () => {
      const other = await opened(address);
      await store.commit([append('game', 0), append('room', 0)]);
      for (let game = 1, room = 1; game < 30; game += 1) {
        const [[alone], tied] = await Promise.all([
          other.commit([append('game', game)]),
          store.commit([append('game', game), { ...append('room', room), tied: true }]),
        ]);
        expect(tied).toEqual(alone === 'kept' ? ['stale', 'stale'] : ['kept', 'kept']);
        if (alone === 'stale') room += 1;
      }
      await other.close();
    });

    test('lose nothing and never share a position when they append to the same streams', async () => {
      await sql(address, EMPTY);
      const streams = ['a', 'b', 'c', 'd', 'e'];
      const write = async (writer: string, order: readonly string[]): Promise<number> => {
        const own = await opened(address);
        let kept = 0;
        for (let i = 0; i < 60; i += 1) {
          const lengths = await Promise.all(order.map(async (stream) => (await linesOf(own, stream)).length));
          const lines = [JSON.stringify({ writer, i })];
          const appends = order.map((stream, at) => ({ stream, after: lengths[at] ?? 0, lines, commands: [] }));
          kept += (await own.commit(appends)).filter((one) => one === 'kept').length;
        }
        await own.close();
        return kept;
      };
      const kept = await Promise.all([write('v', streams), write('w', [...streams].reverse())]);
      const lines = (await Promise.all(streams.map((stream) => linesOf(store, stream)))).flat();
      expect(lines).toHaveLength(kept[0] + kept[1]);
      expect(Math.min(...kept)).toBeGreaterThan(0);
    });
  });

  describe('a damaged stream', () => {
    const PART = `stream = 'a' AND after = 2`;
    test.each([
      ['a letter is another one', `UPDATE LOG SET lines = replace(lines, '"at":3', '"at":8') WHERE ${PART}`],
      ['a command is another one', `UPDATE LOG SET commands = 'm1:one' WHERE ${PART}`],
      ['a part is gone', `DELETE FROM LOG WHERE ${PART}`],
      ['its first part is gone', `DELETE FROM LOG WHERE stream = 'a' AND after = 0`],
      ['all of it is gone', `DELETE FROM LOG WHERE stream = 'a'`],
      ['it is longer than its parts', `UPDATE three_armies.heads SET length = 7 WHERE stream = 'a'`],
      ['it is shorter than its parts', `UPDATE three_armies.heads SET length = 5 WHERE stream = 'a'`],
    ])('when %s, reading fails with the stream’s name, and another stream is still readable', async (_what, change) => {
      await sql(address, EMPTY);
      await store.commit([append('a', 0, 2), append('b', 0)]);
      await store.commit([append('a', 2, 3), append('b', 1)]);
      await store.commit([append('a', 5)]);
      await sql(address, change.replace('LOG', 'three_armies.log'));
      await expect(store.read('a')).rejects.toThrow(/^stream a cannot be read: /);
      expect(await linesOf(store, 'b')).toEqual([0, 1].map((at) => lineAt('b', at)));
    });
  });

  test('rejects requests while the database is down, and recovers afterwards', async () => {
    await store.commit([append('gone', 0)]);
    const { pathname } = new URL(address);
    const other = address.replace(pathname, '/postgres');
    const name = pathname.slice(1);
    await sql(other, `ALTER DATABASE ${name} ALLOW_CONNECTIONS false`);
    await sql(other, `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '${name}'`);
    await expect(store.commit([append('gone', 1)])).rejects.toThrow();
    await expect(store.read('gone')).rejects.toThrow();
    await sql(other, `ALTER DATABASE ${name} ALLOW_CONNECTIONS true`);
    expect(await store.commit([append('gone', 1)])).toEqual(['kept']);
    expect(await linesOf(store, 'gone')).toHaveLength(2);
  });

  test('accepts a commit that is resent after its answer was lost, and refuses a different one at that position', async () => {
    const { port } = new URL(address);
    const line = await badLineTo(Number(port));
    const own = await opened(address.replace(port, String(line.port)));
    for (const [stream, other] of [
      ['lost', false],
      ['taken', true],
    ] as const) {
      // The line is there before it breaks.
      await own.lengths([]);
      if (other) await store.commit([append(stream, 0, 2)]);
      line.state = 'deaf';
      await expect(own.commit([append(stream, 0)])).rejects.toThrow();
      line.state = 'whole';
      expect(await own.commit([append(stream, 0), append(`${stream} too`, 0)])).toEqual([
        other ? 'stale' : 'kept',
        'kept',
      ]);
    }
    expect(await linesOf(store, 'lost')).toHaveLength(1);
    expect(await own.commit([append('lost', 0)])).toEqual(['stale']);
    await own.close();
    line.close();
  });

  test('a connection that breaks in a transaction rejects the request, and the server keeps running', async () => {
    const { port } = new URL(address);
    const line = await badLineTo(Number(port));
    const own = await opened(address.replace(port, String(line.port)));
    await own.commit([append('broken', 0)]);
    line.state = 'deaf';
    // An error that nobody listens to fails the whole run.
    await expect(own.remove('broken')).rejects.toThrow();
    line.state = 'whole';
    await own.remove('broken');
    expect(await own.read('broken')).toEqual([]);
    await own.close();
    line.close();
  });

  describe('a setup that cannot work gets an error that says what to do', () => {
    const at = (change: (url: URL) => void): string => {
      const url = new URL(address);
      change(url);
      return url.href;
    };

    test.each([
      ['nobody listens there', (url: URL) => (url.port = '1'), /The connection failed\. Start PostgreSQL/],
      [
        'no such database',
        (url: URL) => (url.pathname = '/nowhere'),
        /The database does not exist\. Create it: createdb/,
      ],
      ['no such machine', (url: URL) => (url.hostname = 'nowhere.invalid'), /The host name could not be resolved\./],
      ['no such user', (url: URL) => (url.username = 'nobody'), /This user does not exist/],
      [
        'no such certificate file',
        (url: URL) => (url.search = '?sslmode=verify-full&sslrootcert=/nowhere/ca.crt'),
        /key file could not be read\.[^]*\/nowhere\/ca\.crt/,
      ],
      [
        'a folder for a key file',
        (url: URL) => (url.search = '?sslmode=verify-full&sslkey=/'),
        /key file could not be read\./,
      ],
      ['no TLS', (url: URL) => (url.search = '?sslmode=verify-full'), /does not support TLS\./],
    ])('%s', async (_what, change, words) => {
      const wrong = at((url) => {
        change(url);
        url.password = 'secret';
      });
      const said = await tryToOpen(wrong);
      expect(said).toMatch(words);
      expect(said).toMatch(/^Cannot store games in the database \w+ at /);
      expect(said).not.toContain('secret');
    });

    test('for a server that only accepts TLS', async () => {
      const folder = temporaryFolder();
      const cluster = await newCluster(path.join(folder, 'cluster'));
      onTestFinished(cluster.stop);
      cluster.stop();
      writeFileSync(path.join(folder, 'cluster/data/pg_hba.conf'), 'local all all trust\nhostssl all all all trust\n');
      cluster.start();
      expect(await tryToOpen(cluster.address)).toMatch(/without TLS\. Add \?sslmode=verify-full to DATABASE_URL/);
    });

    test('for a user who cannot create tables, a newer schema, and an encoding other than UTF-8', async () => {
      await sql(address, `DROP ROLE IF EXISTS student; CREATE ROLE student LOGIN`);
      const fresh = new URL(await newDatabase());
      fresh.username = 'student';
      expect(await tryToOpen(fresh.href)).toMatch(/This user is not allowed to create tables\. .*GRANT CREATE/);
      const newer = await newDatabase();
      await (await opened(newer)).close();
      await sql(newer, 'UPDATE three_armies.version SET number = 99');
      expect(await tryToOpen(newer)).toMatch(/written by a newer version of Three Armies\.\nUpgrade this server\./);
      await sql(address, `CREATE DATABASE latin ENCODING 'LATIN1' TEMPLATE template0`);
      expect(await tryToOpen(at((url) => (url.pathname = '/latin')))).toMatch(
        /encoding is LATIN1, but UTF8 is required\./,
      );
    });
  });
});

test.runIf(isInstalled('PostgreSQL'))(
  'the migration adds checksums to stream index rows and names, and an older server keeps them valid',
  async () => {
    const address = await newDatabase();
    const old = await opened(address);
    await old.commit([append('a', 0), append('b', 0)]);
    await old.setNames('a', new Map(Object.entries({ m1: 'Ann', m2: 'Bea' })));
    await old.close();
    const alterBoth = (change: string) =>
      sql(address, `ALTER TABLE three_armies.heads ${change}; ALTER TABLE three_armies.names ${change}`);
    await alterBoth('DROP COLUMN checksum');
    await sql(address, `${TO_VERSION_4}; UPDATE three_armies.version SET number = 3`);

    const store = await opened(address);
    onTestFinished(store.close);
    await sql(address, `UPDATE three_armies.names SET name = '王小明' WHERE member = 'm2'`);
    // A disk changes a row without recomputing its checksum.
    await alterBoth('ALTER COLUMN checksum DROP EXPRESSION');
    await sql(address, `UPDATE three_armies.names SET name = 'Anm' WHERE member = 'm1'`);
    await sql(address, `UPDATE three_armies.heads SET at = 1 WHERE stream = 'b'`);
    expect([...(await store.names('a'))]).toEqual([['m2', '王小明']]);
    expect(await linesOf(store, 'a')).toEqual([lineAt('a', 0)]);
    expect(await store.idleSince(1000)).toEqual([]);
    expect(await store.lastAt('b')).toBeGreaterThan(1000);
  },
);

describe.runIf(isInstalled('PostgreSQL'))('names from before schema 5', () => {
  const BACK = [
    [4, ''],
    [3, 'ALTER TABLE three_armies.heads DROP COLUMN checksum; ALTER TABLE three_armies.names DROP COLUMN checksum'],
    [2, 'DROP TABLE three_armies.guesses'],
    [1, 'ALTER TABLE three_armies.heads DROP COLUMN version'],
  ] as const;

  test.each(BACK.map(([version]) => version))(
    'those of schema %i survive the migration, and a later flipped bit in one is corrected',
    async (version) => {
      const address = await newDatabase();
      const old = await opened(address);
      await old.setName('a', 'm1', 'Ann 90');
      await old.close();
      const steps = BACK.filter(([to]) => to >= version).map(([, step]) => step);
      await sql(address, `${TO_VERSION_4}; ${steps.join(';')}; UPDATE three_armies.version SET number = ${version}`);

      const store = await opened(address);
      onTestFinished(store.close);
      expect([...(await store.names('a'))]).toEqual([['m1', 'Ann 90']]);
      await store.scrub();
      await sql(address, `UPDATE three_armies.names SET name = 'Ann 80'`);
      expect([...(await store.names('a'))]).toEqual([['m1', 'Ann 90']]);
    },
  );

  test('a change by a server that is still on schema 4 is not taken for a flipped bit', async () => {
    const address = await newDatabase();
    const store = await opened(address);
    onTestFinished(store.close);
    await store.setName('a', 'm1', 'Ann 90');
    await sql(
      address,
      `INSERT INTO three_armies.names (stream, member, name) VALUES ('a', 'm1', 'Ann 80')
        ON CONFLICT (stream, member) DO UPDATE SET name = excluded.name`,
    );
    expect([...(await store.names('a'))]).toEqual([['m1', 'Ann 80']]);
  });
});
