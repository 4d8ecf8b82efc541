/** Starting on a damaged database file. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { DamagedStream } from '#shared/host/base/store.ts';
import { pragma } from '#server/store/sqlite.ts';
import { repairFile } from '#server/store/sqlite-repair.ts';
import { openDataFolder } from '#server/store/open-data-folder.ts';
import { openWithConnection } from '../../support/sqlite-connection.ts';
import { append, linesOf } from '../../support/store-contract.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.each([
  ['log', 'internal'],
  ['heads', 'leaf'],
])(
  'with a corrupt B-tree page in %s, the server starts with all games, deletes none, and keeps the broken file',
  async (...args) => {
    const folder = temporaryFolder();
    const file = path.join(folder, 'three-armies.db');
    const { store, db } = openWithConnection(file);
    const streams = Array.from({ length: 200 }, (_, i) => `session/${i}`);
    for (let after = 0; after < 6; after += 2) await store.commit(streams.map((stream) => append(stream, after, 2)));
    // Longer than a page.
    await store.commit([append('long', 0, 1000, ['m1:one'])]);
    await store.setName('long', 'm1', '王小明');
    const long = await store.read('long');
    const page = db.prepare('SELECT min(pageno) AS number FROM dbstat WHERE name = ? AND pagetype = ?');
    const number = Number(page.get(...args).number);
    const size = Number(pragma(db, 'page_size'));
    await store.close();
    expect(repairFile(file)).toBeNull();
    const bytes = readFileSync(file);
    bytes.fill(0xa5, (number - 1) * size, (number - 1) * size + 12);
    writeFileSync(file, bytes);

    const warned: object[] = [];
    const opened = await openDataFolder(folder, { warn: (facts) => void warned.push(facts) });
    if (typeof opened === 'string') expect.fail(opened);
    expect(warned).toMatchObject([{ broken: expect.stringContaining('.damaged-') as string }]);
    for (const stream of streams) expect(await linesOf(opened, stream)).toEqual(append(stream, 0, 6).lines);
    expect(await opened.read('long')).toEqual(long);
    expect([...(await opened.names('long'))]).toEqual([['m1', '王小明']]);
    expect(await opened.commit([append('long', 1000)])).toEqual(['kept']);
    await opened.close();
    expect(repairFile(file)).toBeNull();
    expect(readdirSync(folder).filter((name) => name.includes('damaged'))).toHaveLength(1);
  },
);

describe('a file that is truncated or has a damaged header', () => {
  const PAGE = 4096;
  const STREAMS = Array.from({ length: 20 }, (_, i) => `session/${i}`);
  const LENGTH = 60;
  let intact: Buffer;

  /** The streams are written one after another, so that the end of the file holds the last ones. */
  async function filled(folder: string) {
    const opened = openWithConnection(path.join(folder, 'three-armies.db'));
    for (const stream of STREAMS) await opened.store.setName(stream, 'm1', `Ann of ${stream}`);
    const rowsOf = (stream: string) => Array.from({ length: LENGTH / 2 }, (_, i) => append(stream, 2 * i, 2));
    await opened.store.commit(STREAMS.flatMap(rowsOf));
    return opened;
  }

  beforeEach(async () => {
    const folder = temporaryFolder();
    await (await filled(folder)).store.close();
    intact = readFileSync(path.join(folder, 'three-armies.db'));
  });

  function folderWith(bytes: Buffer): string {
    const folder = temporaryFolder();
    writeFileSync(path.join(folder, 'three-armies.db'), bytes);
    return folder;
  }

  /** Checks that every stream is a true prefix of what was written, and returns those that are not complete. */
  async function lossesIn(folder: string): Promise<readonly string[]> {
    const damaged = readFileSync(path.join(folder, 'three-armies.db'));
    const warnings: { broken?: string; incomplete?: string[] }[] = [];
    const store = await openDataFolder(folder, { warn: (facts) => void warnings.push(facts) });
    if (typeof store === 'string') expect.fail(store);
    const lost: string[] = [];
    for (const stream of STREAMS) {
      expect([...(await store.names(stream))]).toEqual([['m1', `Ann of ${stream}`]]);
      const lines = await linesOf(store, stream).catch((error: unknown) => {
        expect(error).toBeInstanceOf(DamagedStream);
        return null;
      });
      if (lines?.length !== LENGTH) lost.push(stream);
      if (lines === null) continue;
      expect(lines).toEqual(append(stream, 0, LENGTH).lines.slice(0, lines.length));
      expect(await store.commit([append(stream, lines.length)])).toEqual(['kept']);
    }
    await store.close();
    expect(warnings).toHaveLength(1);
    expect(warnings[0]?.incomplete?.toSorted()).toEqual(lost.toSorted());
    expect(readFileSync(warnings[0]?.broken ?? '').equals(damaged)).toBe(true);
    expect(repairFile(path.join(folder, 'three-armies.db'))).toBeNull();
    return lost;
  }

  test.each([
    ['byte', 1, 2],
    ['sector', 512, 2],
    ['half page', PAGE / 2, 2],
    ['page', PAGE, 2],
    ['four and a half pages', 4.5 * PAGE, 10],
  ])('without its last %s, only the newest streams lose rows', async (_what, cut, most) => {
    const lost = await lossesIn(folderWith(intact.subarray(0, -cut)));
    expect(lost.length).toBeGreaterThan(0);
    expect(STREAMS.slice(-most)).toEqual(expect.arrayContaining([...lost]));
  });

  test.each([
    ['its signature', 0, 16, 0],
    ['its page size', 16, 17, 0x20],
    ['its write version', 18, 19, 6],
    ['its schema version', 63, 64, 2],
    ['its whole first page', 0, PAGE, 0],
  ])('with %s overwritten, nothing is lost', async (_what, start, end, byte) => {
    expect(await lossesIn(folderWith(Buffer.from(intact).fill(byte, start, end)))).toEqual([]);
  });

  test('an emptied file is rebuilt from the write-ahead log of a killed server', async () => {
    const running = temporaryFolder();
    const killed = temporaryFolder();
    const { store } = await filled(running);
    cpSync(running, killed, { recursive: true });
    await store.close();
    writeFileSync(path.join(killed, 'three-armies.db'), '');
    expect(await lossesIn(killed)).toEqual([]);
  });

  test('a deleted stream stays deleted', async () => {
    const folder = temporaryFolder();
    const file = path.join(folder, 'three-armies.db');
    const { store } = await filled(folder);
    await store.remove('session/0');
    await store.close();
    writeFileSync(file, readFileSync(file).fill(0, 0, PAGE));
    repairFile(file);
    const { store: repaired } = openWithConnection(file);
    expect([...(await repaired.lengths(STREAMS)).keys()]).toEqual(STREAMS.slice(1));
    await repaired.close();
  });

  test.each([0, 50, PAGE])('with %i bytes left, it stays as it is and the error says how to restore', async (size) => {
    const folder = folderWith(intact.subarray(0, size));
    expect(await openDataFolder(folder, console)).toContain(`three-armies restore BACKUP_FILE --data "${folder}"`);
    expect(readFileSync(path.join(folder, 'three-armies.db'))).toEqual(intact.subarray(0, size));
  });
});
