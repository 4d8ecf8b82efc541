/** What our code needs on top of `node:sqlite`: typed rows that survive damage, transactions, and names for its errors. */
import { existsSync } from 'node:fs';
import { DatabaseSync, type DatabaseSyncOptions, type SQLInputValue, type SQLOutputValue } from 'node:sqlite';

/** By default, a statement waits up to five seconds for a lock, because a server that is stopping may still hold the file. */
export const connect = (file: string, options: DatabaseSyncOptions = {}): DatabaseSync =>
  new DatabaseSync(file, { timeout: 5000, ...options });

/**
 * For a command that reads a server's file, perhaps as another user. Where there is no write-ahead log, SQLite creates one that the
 * server may not be able to open, and only a connection that can write removes it again.
 */
export const connectToRead = (file: string): DatabaseSync => connect(file, { readOnly: existsSync(`${file}-wal`) });

/**
 * Damage can put any value into any column, and it is for the row's checksum to find that. So an integer above 2⁵³ is rounded,
 * where Node would throw, and a blob becomes a Buffer, which converts to its text.
 */
export function fromSql(value: SQLOutputValue): string | number | Buffer | null {
  if (typeof value === 'bigint') return Number(value);
  return value instanceof Uint8Array ? Buffer.from(value) : value;
}

export interface Query<Row> {
  readonly get: (...parameters: SQLInputValue[]) => Row | undefined;
  readonly all: (...parameters: SQLInputValue[]) => Row[];
  readonly iterate: (...parameters: SQLInputValue[]) => Iterable<Row>;
}

/** Prepares a statement that returns rows. They are fetched as arrays, because Node's own objects are slower to make and to read. */
export function query<Row>(db: DatabaseSync, sql: string): Query<Row> {
  const statement = db.prepare(sql, { returnArrays: true, readBigInts: true });
  const columns = statement.columns().map(({ name }) => name);

  function rowOf(values: Record<number, SQLOutputValue>): Row {
    const row: Record<string, unknown> = {};
    columns.forEach((column, i) => (row[column] = fromSql(values[i] ?? null)));
    return row as Row;
  }

  return {
    get: (...parameters) => {
      const values = statement.get(...parameters);
      return values && rowOf(values);
    },
    all: (...parameters) => statement.all(...parameters).map(rowOf),
    iterate: (...parameters) => statement.iterate(...parameters).map(rowOf),
  };
}

/** The first value that a pragma returns. */
export const pragma = (db: DatabaseSync, name: string): unknown =>
  db.prepare(`PRAGMA ${name}`, { returnArrays: true }).get()?.[0];

/** Wraps `work` in a transaction. It takes the write lock at once, so no other write comes between its reads and its writes. */
export function transaction<Args extends unknown[], Result>(
  db: DatabaseSync,
  work: (...args: Args) => Result,
): (...args: Args) => Result {
  const begin = db.prepare('BEGIN IMMEDIATE');
  const commit = db.prepare('COMMIT');
  return (...args) => {
    begin.run();
    try {
      const result = work(...args);
      commit.run();
      return result;
    } catch (error) {
      // After some errors, such as a full disk, SQLite has already rolled back.
      if (db.isTransaction) db.exec('ROLLBACK');
      throw error;
    }
  };
}

/** The result codes that we tell apart (https://sqlite.org/rescode.html). The low byte of an extended code is its primary code. */
const RESULT_CODES: Readonly<Record<number, string>> = {
  1: 'SQLITE_ERROR',
  3: 'SQLITE_PERM',
  5: 'SQLITE_BUSY',
  7: 'SQLITE_NOMEM',
  8: 'SQLITE_READONLY',
  10: 'SQLITE_IOERR',
  11: 'SQLITE_CORRUPT',
  13: 'SQLITE_FULL',
  14: 'SQLITE_CANTOPEN',
  18: 'SQLITE_TOOBIG',
  26: 'SQLITE_NOTADB',
  778: 'SQLITE_IOERR_WRITE',
  4618: 'SQLITE_IOERR_SHMOPEN',
  4874: 'SQLITE_IOERR_SHMSIZE',
  5386: 'SQLITE_IOERR_SHMMAP',
};

/** SQLite's name for an error, such as SQLITE_FULL, where Node gives them all the same `code`. For any other error, its `code`. */
export function errorCode(error: unknown): string | undefined {
  const { code, errcode = 0 } = error as { readonly code?: string; readonly errcode?: number };
  return RESULT_CODES[errcode] ?? RESULT_CODES[errcode & 0xff] ?? code;
}
