import { describe } from 'vitest';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { storeContract } from '../../support/store-contract.ts';

describe('the in-memory store meets the store contract', () => {
  storeContract(() => memoryStore(Date.now));
});
