/** A broken page in the middle of the file of the games. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { repairFile } from '../../server/store/sqlite-repair.ts';
import { openFolder } from '../../server/store/open-data-folder.ts';
import { openWithConnection } from '../support/sqlite-connection.ts';
import { append, linesOf } from '../support/store-contract.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

test.each([
  ['log', 'internal'],
  ['heads', 'leaf'],
])(
  'the tree of %s is broken: the server starts with all games, deletes none, and keeps the broken file',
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
    const page = db.prepare<[string, string], number>('SELECT min(pageno) FROM dbstat WHERE name = ? AND pagetype = ?');
    const number = page.pluck().get(...args) ?? 0;
    const size = Number(db.pragma('page_size', { simple: true }));
    await store.close();
    expect(repairFile(file)).toBeNull();
    const bytes = readFileSync(file);
    bytes.fill(0xa5, (number - 1) * size, (number - 1) * size + 12);
    writeFileSync(file, bytes);

    const warned: object[] = [];
    const opened = await openFolder(folder, { warn: (facts) => void warned.push(facts) });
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
