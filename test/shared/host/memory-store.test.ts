import { describe } from 'vitest';
import { memoryStore } from '../../../shared/host/base/memory-store.ts';
import { storeContract } from '../../support/store-contract.ts';

describe('the store in memory', () => {
  storeContract(() => memoryStore(Date.now));
});
