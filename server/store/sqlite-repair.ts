/**
 * Repairs a damaged SQLite file. A broken B-tree hides intact games, and may lose new writes. So all intact data is
 * copied to a new file, and the damaged file is kept beside it. Truncation, a damaged header, a corrupt head, and a
 * name that its checksum can't correct trigger the same repair.
 */
import { existsSync, renameSync, rmSync, statSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import { connect, errorCode, pragma, query, transaction } from './sqlite.ts';
import { isMarkedReadOnly, isTruncated, keysInPages, PAGE_SIZE, rowsInPages } from './sqlite-salvage-rows.ts';
import { BEYOND_REPAIR } from './correct-row.ts';
import { checkedNames } from './sqlite-names.ts';
import { columnsIn, openSqliteFile, SCHEMA_VERSION } from './sqlite-file.ts';
import {
  headChecksum,
  isIntactHead,
  isIntactName,
  nameChecksum,
  rowChecksum,
  type Head,
  type NameRow,
  type StreamRow,
} from './row-checksum.ts';
import { wallDate, wallTime } from '../system/system-clock.ts';
import { isSealed } from './sqlite-seal.ts';

export interface FileRepair {
  /** The path of the damaged file, which is kept unchanged. */
  readonly original: string;
  /** The streams that are known to have lost rows. A stream that has vanished without a trace is not among them. */
  readonly incomplete: readonly string[];
}

interface Keys {
  readonly heads: readonly Head[];
  readonly names: readonly NameRow[];
  /** Whether a stream that has rows but no head may still be in use. */
  readonly isLive: (stream: string) => boolean;
}

interface RowLink {
  readonly id: number;
  readonly prev: number | null;
}

const linesIn = ({ lines }: StreamRow): number => lines.split('\n').length;
const keyOf = (stream: string, after: number, end: number): string => `${after} ${end} ${stream}`;

/** The check takes about 2 s per gigabyte, so nobody notices it up to this size. */
const ALWAYS_CHECKED_BYTES = 32 * 1024 * 1024;

/** Null if the file is intact, or is large and has been sealed. Throws if nothing can be recovered. */
export function repairFile(file: string): FileRepair | null {
  if (!existsSync(file)) return null;
  const isTrusted = statSync(file).size > ALWAYS_CHECKED_BYTES && !hasWal(file) && isSealed(file);
  if (isTrusted || isFileIntact(file)) return null;
  const starts = new Map<string, Map<number, number>>();
  for (const row of rowsInPages(file)) {
    const ends = starts.get(row.stream) ?? new Map<number, number>();
    starts.set(row.stream, ends.set(row.after + linesIn(row), row.after));
  }
  // Starting with an empty database would hide the loss.
  if (starts.size === 0) {
    const what = statSync(file).size === 0 ? 'is empty' : 'is damaged, and no games could be recovered from it';
    throw Object.assign(new Error(`${file} ${what}`), { code: 'SQLITE_CORRUPT' });
  }
  const repaired = `${file}.mended`;
  for (const part of ['', '-wal', '-shm']) rmSync(repaired + part, { force: true });
  const incomplete = write(repaired, file, starts, keysOf(file));
  const original = `${file}.damaged-${wallDate().replaceAll(/[ :]/g, '-')}`;
  renameSync(file, original);
  if (hasWal(file)) renameSync(`${file}-wal`, `${original}-wal`);
  for (const part of ['-wal', '-shm']) rmSync(file + part, { force: true });
  renameSync(repaired, file);
  return { original, incomplete };
}

const hasWal = (file: string): boolean => (statSync(`${file}-wal`, { throwIfNoEntry: false })?.size ?? 0) > 0;

/** Returns null if SQLite finds the file damaged. */
function reading<Result>(file: string, read: (db: DatabaseSync) => Result): Result | null {
  // SQLite takes an empty file for a new database, and deletes its write-ahead log.
  if (statSync(file).size < PAGE_SIZE) return null;
  using db = connect(file, { readOnly: true });
  try {
    return read(db);
  } catch (error) {
    if (/^SQLITE_(CORRUPT|NOTADB|ERROR)/.test(errorCode(error) ?? '')) return null;
    throw error;
  }
}

/** Also true for a database without our tables, and for a newer one, which `openSqliteFile` refuses. */
function isFileIntact(file: string): boolean {
  // SQLite does not notice that the end of the last page is missing.
  if (statSync(file).size % PAGE_SIZE !== 0 && !hasWal(file)) return false;
  if (isMarkedReadOnly(file)) return false;
  const check = (db: DatabaseSync): boolean => {
    const version = Number(pragma(db, 'user_version'));
    if (version > SCHEMA_VERSION) return true;
    const columnsOf = (table: string) =>
      query<{ name: string }>(db, 'SELECT name FROM pragma_table_info(?)')
        .all(table)
        .map(({ name }) => name);
    if (version <= 0) return columnsOf('heads').length === 0;
    return (
      Object.entries(columnsIn(version)).every(([table, columns]) => columnsOf(table).join() === columns.join()) &&
      pragma(db, 'quick_check(1)') === 'ok' &&
      query<Head>(db, 'SELECT * FROM heads').all().every(isIntactHead) &&
      namesIn(db).lost.length === 0
    );
  };
  try {
    return reading(file, check) === true;
  } catch {
    // This is not damage. Opening the file for writing either resolves the problem or reports it.
    return true;
  }
}

/** Reads the heads and names through SQLite, and searches the raw pages for those that it cannot reach. */
function keysOf(file: string): Keys {
  const heads = reading(file, (db) => allOf<Head>(db, 'heads', ['stream'], isIntactHead));
  const { corrected, lost, marked } = reading(file, namesIn) ?? { corrected: [], lost: [], marked: [] };
  const raw = keysInPages(file);
  const isSound = (row: NameRow): boolean =>
    isIntactName(row) && (row.sum !== null || lost.length + raw.realigned.length === 0);
  const names = reading(file, (db) => allOf<NameRow>(db, 'names', ['stream', 'member'], isSound));
  // A row whose columns have shifted can't be recognised, so the two lists are compared only by their lengths.
  const remains = [...marked, ...(lost.length > raw.realigned.length ? lost : [])];
  return {
    heads: heads?.whole ? heads.rows : [...raw.heads, ...(heads?.rows ?? [])],
    names: [...remains, ...corrected, ...raw.realigned, ...(names?.whole ? [] : raw.names), ...(names?.rows ?? [])],
    // A stream without a head was deleted, unless heads are missing.
    isLive: (stream) => heads?.whole !== true && !raw.dropped.has(stream),
  };
}

/** The damaged names: those that can be corrected, those that can't, and those already known to be beyond repair. */
function namesIn(db: DatabaseSync): Readonly<Record<'corrected' | 'lost' | 'marked', readonly NameRow[]>> {
  const found = { corrected: [] as NameRow[], lost: [] as NameRow[], marked: [] as NameRow[] };
  for (const { row, wasDamaged } of checkedNames(db)) {
    if (row.sum === BEYOND_REPAIR) found[wasDamaged ? 'lost' : 'marked'].push(row);
    else if (wasDamaged) found.corrected.push(row);
  }
  return found;
}

/** Reads the table from both ends. Damage may hide some rows in the middle. */
function allOf<T>(
  db: DatabaseSync,
  table: string,
  key: readonly string[],
  isIntact: (row: T) => boolean,
): { rows: readonly T[]; whole: boolean } {
  const found = new Map<string, T>();
  let whole = true;
  for (const order of ['ASC', 'DESC']) {
    try {
      const sorted = query<T>(db, `SELECT * FROM ${table} ORDER BY ${key.map((one) => `${one} ${order}`).join()}`);
      for (const row of sorted.iterate()) {
        if (isIntact(row)) found.set(JSON.stringify(row), row);
        else whole = false;
      }
      // A damaged pointer can lead to another intact row, so a row may be missing without any error.
      whole &&= pragma(db, `quick_check(${table})`) === 'ok';
    } catch {
      whole = false;
    }
  }
  return { rows: [...found.values()], whole };
}

/** The length of the part of a stream that has no gap. `ends` maps the end of each row to its start. */
function intactLength(ends: ReadonlyMap<number, number> = new Map()): number {
  let length = 0;
  for (const [end, start] of [...ends].sort(([a], [b]) => a - b)) if (start === length) length = end;
  return length;
}

/** `starts`: the start position of each row, by stream and end position. Returns the incomplete streams. */
function write(
  repaired: string,
  broken: string,
  starts: ReadonlyMap<string, ReadonlyMap<number, number>>,
  keys: Keys,
): readonly string[] {
  const heads = new Map<string, Omit<Head, 'last'>>(keys.heads.map((head) => [head.stream, head]));
  for (const [stream, ends] of starts) {
    if (!heads.has(stream) && keys.isLive(stream)) heads.set(stream, { stream, length: Math.max(...ends.keys()) });
  }
  const incomplete = [...heads.values()].filter(({ stream, length }) => intactLength(starts.get(stream)) < length);
  // Truncation takes the newest rows. A class that lacks its last few events is worth more than an unreadable one.
  for (const head of isTruncated(broken) ? incomplete : []) {
    heads.set(head.stream, { ...head, length: intactLength(starts.get(head.stream)) || head.length });
  }

  const db = openSqliteFile(repaired);
  const addHead = db.prepare('INSERT INTO heads (stream, length, last, at, sum) VALUES (?, ?, ?, ?, ?)');
  const addName = db.prepare('INSERT OR REPLACE INTO names VALUES (?, ?, ?, ?)');
  const addRow = db.prepare(
    'INSERT INTO log (id, stream, after, prev, commands, lines, sum) VALUES (?, ?, ?, ?, ?, ?, ?)',
  );
  transaction(db, () => {
    const links = new Map<string, RowLink>();
    let id = 0;
    for (const { stream, length, at = wallTime() } of heads.values()) {
      // Walks back from the end, as a read does. If a part is missing, a read will also stop there.
      const parts: (readonly [number, number])[] = [];
      for (let end = length; end > 0;) {
        const after = starts.get(stream)?.get(end);
        if (after === undefined) break;
        parts.unshift([after, end]);
        end = after;
      }
      parts.forEach(([after, end], i) => {
        id += 1;
        links.set(keyOf(stream, after, end), { id, prev: i === 0 ? null : id - 1 });
      });
      const last = parts.length === 0 ? 0 : id;
      addHead.run(stream, length, last, at, headChecksum({ stream, length, last, at }));
    }
    for (const row of rowsInPages(broken)) {
      const key = keyOf(row.stream, row.after, row.after + linesIn(row));
      const link = links.get(key);
      if (link === undefined) continue;
      links.delete(key);
      addRow.run(link.id, row.stream, row.after, link.prev, row.commands, row.lines, rowChecksum(row));
    }
    for (const row of keys.names) addName.run(row.stream, row.member, row.name, row.sum ?? nameChecksum(row));
    db.exec('INSERT INTO reviews SELECT stream, 0 FROM heads');
  })();
  db.close();
  const damaged = keys.names.filter(({ sum }) => sum === BEYOND_REPAIR);
  return [...new Set([...incomplete, ...damaged].map(({ stream }) => stream))];
}
