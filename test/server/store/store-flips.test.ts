/** A disk that changes bytes: what it has changed is not believed, whatever it was. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { pragma } from '#server/store/sqlite.ts';
import { repairFile } from '#server/store/sqlite-repair.ts';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import { DamagedStream, type Store } from '#shared/host/base/store.ts';
import { prngOf } from '../../support/prng.ts';
import { isLong } from '../../support/seeds.ts';
import { openWithConnection } from '../../support/sqlite-connection.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const SEED = 20261221;
const FLIPS = isLong ? 1000 : 30;
const STREAMS = Array.from({ length: 12 }, (_, i) => `session/s${i}`);
const LENGTH = 40;

/** One more line for each stream, with a command. */
async function grow(store: Store, streams: readonly string[], after: number): Promise<void> {
  const event = { seq: after, type: 'ordered', value: `0${(after % 8) + 1}:00`, why: '进攻'.repeat(after % 9) };
  const appends = streams.map((stream) => {
    const lines = [JSON.stringify({ ...event, by: stream })];
    return { stream, after, lines, commands: [`m1:${stream}:${after}`] };
  });
  expect(await store.commit(appends)).toEqual(appends.map(() => 'kept'));
}

/** Null where the store says that it is damaged. */
async function textOf(store: Store, stream: string): Promise<string | null> {
  try {
    return JSON.stringify(await store.read(stream));
  } catch (error) {
    if (error instanceof DamagedStream) return null;
    throw error;
  }
}

test(`seed ${SEED}: with a byte corrupted in each of ${FLIPS} places, no altered data is returned and the rest works`, async () => {
  const begun = Date.now();
  const file = path.join(temporaryFolder(), 'games.db');
  const { store: first, db } = openWithConnection(file);
  for (let after = 0; after < LENGTH; after += 1) await grow(first, STREAMS, after);
  for (const stream of STREAMS) await first.setName(stream, 'm1', `Ann of ${stream}`);
  const pagesOf = db.prepare('SELECT pageno FROM dbstat WHERE name = ?');
  const tables = ['log', 'heads', 'names'].map((table) => pagesOf.all(table).map(({ pageno }) => pageno));
  const size = Number(pragma(db, 'page_size'));
  const whole = new Map<string, string | null>();
  for (const stream of STREAMS) whole.set(stream, await textOf(first, stream));
  await first.close();
  const bytes = readFileSync(file);

  // Most of a small table's page is empty.
  const places = tables.map((pages) =>
    pages
      .flatMap((page) => Array.from({ length: size }, (_, i) => (page - 1) * size + i))
      .filter((at) => bytes[at] !== 0),
  );

  const chance = prngOf(SEED);
  for (let flip = 0; flip < FLIPS; flip += 1) {
    const place = chance.pickFrom(places[flip % places.length] ?? []) ?? 0;
    const changed = Buffer.from(bytes);
    changed[place] = (changed[place] ?? 0) ^ chance.between(1, 255);
    writeFileSync(file, changed);

    const repair = repairFile(file);
    if (repair !== null) rmSync(repair.original);
    const store = sqliteStore(file);
    const sound: string[] = [];
    for (const stream of STREAMS) {
      for (const name of await store.names(stream)) expect(name, `byte ${place}`).toEqual(['m1', `Ann of ${stream}`]);
      expect(await store.lastAt(stream), `byte ${place}`).toBeGreaterThanOrEqual(begun);
      const text = await textOf(store, stream);
      if (text === null) continue;
      expect(text, `byte ${place}`).toBe(whole.get(stream));
      sound.push(stream);
    }
    // One byte is of one game at most, even where it hides others.
    expect(sound.length, `byte ${place}`).toBeGreaterThanOrEqual(STREAMS.length - 1);
    await grow(store, sound, LENGTH);
    for (const stream of sound) expect(await store.read(stream, LENGTH), `byte ${place}`).toHaveLength(1);
    await store.close();
  }
});

test('a stream’s index row whose columns were shifted by corruption is not mistaken for an old row without a checksum', async () => {
  const begun = Date.now();
  const file = path.join(temporaryFolder(), 'games.db');
  const { store: first, db } = openWithConnection(file);
  for (let after = 0; after < 3; after += 1) await grow(first, STREAMS, after);
  const page = db.prepare("SELECT pageno FROM dbstat WHERE name = 'heads'").get().pageno;
  const size = pragma(db, 'page_size');
  await first.close();
  const bytes = readFileSync(file);

  for (const stream of STREAMS.slice(2, 10)) {
    // The types of the four numbers come just before the key. This byte joins the last two into one.
    writeFileSync(
      file,
      Buffer.from(bytes).fill(0x80, ...[2, 1].map((by) => bytes.indexOf(stream, (page - 1) * size) - by)),
    );
    const repair = repairFile(file);
    if (repair !== null) rmSync(repair.original);
    const store = sqliteStore(file);
    expect(await store.lastAt(stream), stream).toBeGreaterThanOrEqual(begun);
    expect(await store.read(stream), stream).toHaveLength(3);
    await store.close();
  }
});

test('repair keeps a stream when the pointer to its index row is corrupted and leads to another stream’s row', async () => {
  const file = path.join(temporaryFolder(), 'games.db');
  const { store: first, db } = openWithConnection(file);
  await grow(first, STREAMS, 0);
  const page = db.prepare("SELECT pageno FROM dbstat WHERE name = 'heads'").get().pageno;
  const size = pragma(db, 'page_size');
  await first.close();

  // A leaf page has a header of eight bytes, and then two bytes that point to each row.
  const bytes = readFileSync(file);
  const pointers = (page - 1) * size + 8;
  bytes.copy(bytes, pointers + 2 * 5, pointers, pointers + 2);
  writeFileSync(file, bytes);
  expect(repairFile(file)?.incomplete).toEqual([]);
  const store = sqliteStore(file);
  expect([...(await store.lengths(STREAMS)).keys()]).toEqual(STREAMS);
  await store.close();
});
