/** What a browser keeps of games that are played alone, with the IndexedDB of a test. */
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { afterAll, beforeAll, describe, vi } from 'vitest';
import { browserStore } from '../../client/net/indexeddb-store.ts';
import { storeContract } from '../support/store-contract.ts';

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
