/** Reads and writes single names in an SQLite file that a running server may hold. It neither migrates nor repairs the file. */
import { existsSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import type { Store } from '#shared/host/base/store.ts';
import { isIntactName, nameChecksum, type NameRow } from './row-checksum.ts';
import { connect, pragma, query } from './sqlite.ts';
import { SCHEMA_VERSION } from './sqlite-file.ts';

export type NameStore = Pick<Store, 'names' | 'setName' | 'forgetName' | 'close'>;

/** Null unless the file opens, and has this release's tables. Opening it as a store then upgrades it, or says what is wrong. */
export function namesBesideServer(file: string): NameStore | null {
  if (!existsSync(file)) return null;
  let db: DatabaseSync | undefined;
  try {
    db = connect(file);
    if (pragma(db, 'user_version') === SCHEMA_VERSION) return nameStoreOf(db);
  } catch {
    // As above.
  }
  db?.close();
  return null;
}

function nameStoreOf(db: DatabaseSync): NameStore {
  db.exec('PRAGMA synchronous = FULL');
  db.exec('PRAGMA trusted_schema = OFF');
  const rows = query<NameRow>(db, 'SELECT * FROM names WHERE stream = ?');
  const replace = db.prepare('INSERT OR REPLACE INTO names VALUES (?, ?, ?, ?)');
  const forget = db.prepare('DELETE FROM names WHERE stream = ? AND member = ?');
  return {
    names: (stream) =>
      Promise.try(
        () =>
          new Map(
            rows
              .all(stream)
              .filter(isIntactName)
              .map(({ member, name }) => [member, name]),
          ),
      ),
    setName: (stream, member, name) =>
      Promise.try(() => void replace.run(stream, member, name, nameChecksum({ stream, member, name }))),
    forgetName: (stream, member) => Promise.try(() => void forget.run(stream, member)),
    close: () => Promise.try(() => void db.close()),
  };
}
