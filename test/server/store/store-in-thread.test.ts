import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Store } from '#shared/host/base/store.ts';
import { storeInThread } from '#server/store/store-in-thread.ts';
import { append, linesOf, storeContract } from '../../support/store-contract.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

let file: string;
beforeEach(() => {
  file = path.join(temporaryFolder(), 'games.db');
});

describe('the store in a thread of its own', () => {
  // One thread for all: to start one takes longer than any of these tests.
  const folder = mkdtempSync(path.join(tmpdir(), 'three-armies-'));
  let store: Store;
  beforeAll(async () => {
    store = await storeInThread(path.join(folder, 'games.db'));
  });
  afterAll(async () => {
    await store.close();
    rmSync(folder, { recursive: true });
  });
  storeContract(async () => {
    for (const stream of await store.idleSince(Number.MAX_SAFE_INTEGER)) await store.remove(stream);
    return { ...store, close: () => Promise.resolve() };
  });
});

describe('the thread', () => {
  test('keeps its data when it is reopened', async () => {
    const before = await storeInThread(file);
    await before.commit([append('a', 0, 2)]);
    await before.close();
    const after = await storeInThread(file);
    expect(await linesOf(after, 'a')).toHaveLength(2);
    await after.close();
  });

  test('refuses a file that is not a database, and explains why', async () => {
    writeFileSync(file, 'no database, and long enough not to be taken for an empty one'.repeat(20));
    const opening = storeInThread(file);
    await expect(opening).rejects.toThrow(/is damaged/);
    await expect(opening).rejects.toMatchObject({ code: 'SQLITE_CORRUPT' });
  });

  test('rejects requests after it has closed', async () => {
    const store = await storeInThread(file);
    await store.close();
    await expect(store.read('a')).rejects.toThrow('the store worker thread has exited');
  });
});
