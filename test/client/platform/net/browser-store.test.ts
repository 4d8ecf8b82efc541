/** What a browser keeps of games that are played alone, with the IndexedDB of a test. */
import { IDBFactory, IDBKeyRange, IDBObjectStore } from 'fake-indexeddb';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { fallbackStore } from '#client/platform/net/solo/fallback-store.ts';
import { browserStore } from '#client/platform/net/solo/indexeddb-store.ts';
import { storeContract } from '../../../support/store-contract.ts';

let stores = 0;

beforeAll(() => {
  vi.stubGlobal('indexedDB', new IDBFactory());
  vi.stubGlobal('IDBKeyRange', IDBKeyRange);
});
afterAll(() => {
  vi.unstubAllGlobals();
});

describe('the store in a browser', () => {
  storeContract(() => {
    stores += 1;
    return browserStore(Date.now, `test-${stores}`);
  });
});

describe('when storage fails', () => {
  const full = (): never => {
    throw new DOMException('full', 'QuotaExceededError');
  };
  const append = (after: number, line: string) => ({ stream: 'session/a', after, lines: [line], commands: [] });

  test('a commit that fails halfway stores nothing', async () => {
    const disk = browserStore(() => Symbol() as never, 'halfway');
    // The lines are written first, and then the time of the last use, which can't be cloned here.
    await expect(disk.commit([append(0, '1')])).rejects.toMatchObject({ name: 'DataCloneError' });
    expect(await disk.read('session/a')).toEqual([]);
  });

  test('a game continues in memory, the failure is reported once, and what was already stored stays intact', async () => {
    const disk = browserStore(Date.now, 'filling');
    const reported: string[] = [];
    const store = await fallbackStore(disk, Date.now, (stream) => reported.push(stream));
    await store.commit([append(0, '1')]);
    await store.setName('session/a', 'm1', 'Ada');
    expect(reported).toEqual([]);

    const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(full);
    expect(await store.commit([append(1, '2')])).toEqual(['kept']);
    put.mockRestore();
    expect(await store.commit([append(2, '3')])).toEqual(['kept']);

    expect((await store.read('session/a')).flatMap(({ lines }) => lines)).toEqual(['1', '2', '3']);
    expect([await store.names('session/a'), reported]).toEqual([new Map([['m1', 'Ada']]), ['session/a']]);
    expect(await disk.lengths(['session/a'])).toEqual(new Map([['session/a', 1]]));
  });

  test('blocked storage is reported at the first write', async () => {
    const blocked = { ...browserStore(Date.now, 'blocked'), lastAt: () => Promise.reject(new Error('blocked')) };
    const report = vi.fn();
    const store = await fallbackStore(blocked, Date.now, report);
    expect(report).not.toHaveBeenCalled();
    expect([await store.commit([append(0, '1')]), report.mock.calls]).toEqual([['kept'], [['session/a']]]);
  });
});
