/** A store in SQLite, and the very connection that it uses: a test can take away its disk. */
import { DatabaseSync } from 'node:sqlite';
import { vi } from 'vitest';
import { sqliteStore } from '#server/store/sqlite-store.ts';
import type { Store } from '#shared/host/base/store.ts';

export function openWithConnection(file: string): { readonly store: Store; readonly db: DatabaseSync } {
  const spy = vi.spyOn(DatabaseSync.prototype, 'exec');
  const store = sqliteStore(file);
  const [db] = spy.mock.contexts as readonly DatabaseSync[];
  spy.mockRestore();
  if (db === undefined) throw new Error('the store opened nothing');
  return { store, db };
}
