/**
 * The SQLite file of a store: its tables, their version, and how it is opened.
 *
 * Lines of all streams are stored in arrival order. An append goes to the end of `log`, and points to the previous row
 * of its stream (`prev`). One small row in `heads` holds a stream's length and last row.
 *
 * A table keyed by (stream, seq) would be simpler to read. But each stream in a commit would dirty its own page, which
 * is written to disk twice. With a thousand rooms, an append would take 20 to 30 µs instead of 4 to 6.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { LOG_VERSION } from '#shared/host/base/log-version.ts';
import { createPrivateFile, PRIVATE_FOLDER } from '../system/private-files.ts';
import { headChecksum, isIntactRow, nameChecksum, rowChecksum } from './row-checksum.ts';
import { connect, errorCode, fromSql, pragma, transaction } from './sqlite.ts';

/** Raise this when you change the tables, and add a migration to `STEPS`. */
const AHEAD_OF_LOG = 3;

/** The schema version, which is stored in the file. It rises with the log's version, so that an older server refuses the file. */
export const SCHEMA_VERSION = LOG_VERSION + AHEAD_OF_LOG;

export const NAMES_TABLE_SQL = `CREATE TABLE IF NOT EXISTS names (
    stream TEXT NOT NULL,
    member TEXT NOT NULL,
    name TEXT NOT NULL,
    sum INTEGER,
    PRIMARY KEY (stream, member)
  ) WITHOUT ROWID;`;

/** `commands` are joined by spaces, `lines` by line breaks. `sum` is the row's checksum (`row-checksum.ts`). */
const TABLES = `
  CREATE TABLE IF NOT EXISTS log (
    id INTEGER PRIMARY KEY,
    stream TEXT NOT NULL,
    after INTEGER NOT NULL,
    prev INTEGER,
    commands TEXT NOT NULL,
    lines TEXT NOT NULL,
    -- The last column: where a row is cut short, SQLite says so.
    sum INTEGER
  );
  CREATE TABLE IF NOT EXISTS heads (
    stream TEXT PRIMARY KEY,
    length INTEGER NOT NULL,
    last INTEGER NOT NULL,
    -- When something was appended last, in milliseconds since 1970.
    at INTEGER NOT NULL,
    sum INTEGER
  ) WITHOUT ROWID;
  ${NAMES_TABLE_SQL}
  -- Streams that are deleted, by the last of their rows that is still there.
  CREATE TABLE IF NOT EXISTS dropped (
    id INTEGER PRIMARY KEY,
    stream TEXT NOT NULL
  );
  -- When each stream is next due for a review. One that is kept for good has no row.
  CREATE TABLE IF NOT EXISTS reviews (
    stream TEXT PRIMARY KEY,
    due INTEGER NOT NULL
  ) WITHOUT ROWID;
  PRAGMA user_version = ${SCHEMA_VERSION};
`;

/** Migrations. Each one upgrades a file from the version in its key to the next version. */
const STEPS: Readonly<Record<number, string>> = {
  // Version 1 had no timestamps. All streams get the current time.
  1: `
    ALTER TABLE heads ADD COLUMN at INTEGER NOT NULL DEFAULT 0;
    UPDATE heads SET at = unixepoch() * 1000;
  `,
  // Version 2 rows have no checksum.
  2: 'ALTER TABLE log ADD COLUMN sum INTEGER',
  // Version 4 heads and names have no checksum.
  4: 'ALTER TABLE heads ADD COLUMN sum INTEGER; ALTER TABLE names ADD COLUMN sum INTEGER',
  // Version 5 files still hold the unchecked rows of all earlier versions.
  5: `
    UPDATE log SET sum = row_checksum(stream, after, commands, lines) WHERE sum IS NULL;
    UPDATE heads SET sum = head_checksum(stream, length, last, at) WHERE sum IS NULL;
    UPDATE names SET sum = name_checksum(stream, member, name) WHERE sum IS NULL;
  `,
};

function migrate(db: DatabaseSync, version: number): void {
  const define = <Args extends unknown[]>(name: string, checksum: (...args: Args) => number | null): void =>
    db.function(name, { varargs: true, useBigIntArguments: true }, (...values) =>
      checksum(...(values.map(fromSql) as Args)),
    );
  define('row_checksum', (stream: string, after: number, commands: string, lines: string) => {
    const row = { stream, after, commands, lines, sum: null };
    // A row that is already unreadable gets no checksum, so it is still reported as damaged.
    return isIntactRow(row) ? rowChecksum(row) : null;
  });
  define('head_checksum', (stream: string, length: number, last: number, at: number) =>
    headChecksum({ stream, length, last, at }),
  );
  define('name_checksum', (stream: string, member: string, name: string) => nameChecksum({ stream, member, name }));
  transaction(db, () => {
    // A new file has version 0, and no tables to migrate.
    for (let from = version; from > 0 && from < SCHEMA_VERSION; from += 1) db.exec(STEPS[from] ?? '');
    db.exec(TABLES);
  })();
  // Backfilling can put a copy of the whole file into the write-ahead log.
  db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
}

export function columnsIn(version: number): Readonly<Record<string, readonly string[]>> {
  const since = (first: number, column: string) => (version >= first ? [column] : []);
  return {
    log: ['id', 'stream', 'after', 'prev', 'commands', 'lines', ...since(3, 'sum')],
    heads: ['stream', 'length', 'last', ...since(2, 'at'), ...since(5, 'sum')],
    names: ['stream', 'member', 'name', ...since(5, 'sum')],
    ...(version >= 4 && { dropped: ['id', 'stream'] }),
    ...(version >= 14 && { reviews: ['stream', 'due'] }),
  };
}

/** Waiting for a lock blocks the caller's thread, so the wait is short. A refused caller retries without blocking. */
export const LOCK_WAIT_MS = 250;

const INCREMENTAL = 2;

/** Rewrites an older file once, atomically, to enable incremental vacuum. The next start retries a failure. */
function rewrite(db: DatabaseSync): void {
  try {
    db.exec('PRAGMA auto_vacuum = INCREMENTAL');
    db.exec('VACUUM');
  } catch {
    // There is no space for a copy, or another process has the file open. The file just keeps its size.
  }
}

export function openSqliteFile(file: string): DatabaseSync {
  mkdirSync(path.dirname(file), { ...PRIVATE_FOLDER, recursive: true });
  createPrivateFile(file);
  const db = connect(file);
  try {
    const version = pragma(db, 'user_version') as number;
    if (version > SCHEMA_VERSION) {
      const message = `it was written by a newer version of Three Armies (schema version ${version}; this server supports up to ${SCHEMA_VERSION})`;
      throw Object.assign(new Error(message), { code: 'NEWER_FILE' });
    }
    // Lets a new file release the space of deleted data.
    db.exec('PRAGMA auto_vacuum = INCREMENTAL');
    db.exec('PRAGMA journal_mode = WAL');
    // A commit that resolved survives a power cut, whatever default this build of SQLite has.
    db.exec('PRAGMA synchronous = FULL');
    // Does not run code that someone else may have put into the file, and does not consult other tables.
    db.exec('PRAGMA trusted_schema = OFF');
    db.exec('PRAGMA foreign_keys = OFF');
    // Overwrites deleted data, so that a deleted name leaves no trace in the file.
    db.exec('PRAGMA secure_delete = ON');
    if (version < SCHEMA_VERSION) migrate(db, version);
    if (pragma(db, 'auto_vacuum') !== INCREMENTAL) rewrite(db);
    db.exec(`PRAGMA busy_timeout = ${LOCK_WAIT_MS}`);
    return db;
  } catch (error) {
    db.close();
    const message = `${file} cannot be opened: ${(error as Error).message}`;
    throw Object.assign(new Error(message, { cause: error }), { code: errorCode(error) });
  }
}
