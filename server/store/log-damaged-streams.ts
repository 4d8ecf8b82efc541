/** Logs each damaged stream once. Later reads of it also fail, but are not logged. */
import { DamagedStream } from '../../shared/host/base/damaged-stream.ts';
import type { Log } from '../../shared/host/base/deps.ts';
import type { Store } from '../../shared/host/base/store.ts';

export function withDamageLog(store: Store, log: Pick<Log, 'error'>): Store {
  const named = new Set<string>();
  return {
    ...store,
    read: async (stream, after) => {
      try {
        return await store.read(stream, after);
      } catch (error) {
        if (error instanceof DamagedStream && !named.has(stream)) {
          named.add(stream);
          log.error({ error, stream }, 'skipping a corrupt stream; other streams are unaffected');
        }
        throw error;
      }
    },
  };
}
