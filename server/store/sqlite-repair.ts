/**
 * Repairs a damaged SQLite file. A broken B-tree hides intact games, and may lose new writes. So all intact data is
 * copied to a new file, and the damaged file is kept beside it. A corrupt head or name triggers the same repair.
 */
import { existsSync, renameSync, rmSync } from 'node:fs';
import Database from 'better-sqlite3';
import { rowsInPages } from './sqlite-salvage-rows.ts';
import { openSqliteFile, VERSION } from './sqlite-file.ts';
import { isSoundHead, isSoundName, headChecksum, type Head, type Name, type Row } from './row-checksum.ts';
import { wallDate, wallTime } from '../system/system-clock.ts';

interface Place {
  readonly id: number;
  readonly prev: number | null;
}

const linesIn = ({ lines }: Row): number => lines.split('\n').length;
const keyOf = (stream: string, after: number, end: number): string => `${after} ${end} ${stream}`;

/** Returns the path of the kept damaged file, or null if the file is intact. The check takes about 2 s per gigabyte. */
export function repairFile(file: string): string | null {
  if (!existsSync(file)) return null;
  const broken = new Database(file);
  let heads: ReturnType<typeof allOf<Head>>;
  let names: ReturnType<typeof allOf<Name>>;
  try {
    if (isInOrder(broken)) return null;
    heads = allOf<Head>(broken, 'heads', ['stream'], isSoundHead);
    names = allOf<Name>(broken, 'names', ['stream', 'member'], isSoundName);
    broken.pragma('wal_checkpoint(TRUNCATE)');
  } finally {
    broken.close();
  }
  const mended = `${file}.mended`;
  rmSync(mended, { force: true });
  write(mended, file, heads, names.rows);
  const kept = `${file}.damaged-${wallDate().replaceAll(/[ :]/g, '-')}`;
  renameSync(file, kept);
  for (const rest of ['-wal', '-shm']) rmSync(`${file}${rest}`, { force: true });
  renameSync(mended, file);
  return kept;
}

/** Also returns true for a file that is not a database, or not ours. Other code refuses such a file. */
function isInOrder(db: Database.Database): boolean {
  try {
    const version = Number(db.pragma('user_version', { simple: true }));
    if (version === 0 || version > VERSION) return true;
    return (
      db.pragma('quick_check(1)', { simple: true }) === 'ok' &&
      areSound(db, 'heads', isSoundHead) &&
      areSound(db, 'names', isSoundName)
    );
  } catch (error) {
    return !(error as { readonly code?: string }).code?.startsWith('SQLITE_CORRUPT');
  }
}

function areSound(db: Database.Database, table: string, isSound: (row: never) => boolean): boolean {
  for (const row of db.prepare<[], never>(`SELECT * FROM ${table}`).iterate()) if (!isSound(row)) return false;
  return true;
}

/** Reads the table from both ends. Damage may hide some rows in the middle. */
function allOf<T>(
  db: Database.Database,
  table: string,
  key: readonly string[],
  isSound: (row: T) => boolean,
): { rows: readonly T[]; whole: boolean } {
  const found = new Map<string, T>();
  let whole = true;
  for (const order of ['ASC', 'DESC']) {
    try {
      const sorted = db.prepare<[], T>(`SELECT * FROM ${table} ORDER BY ${key.map((one) => `${one} ${order}`).join()}`);
      for (const row of sorted.iterate()) {
        if (isSound(row)) found.set(JSON.stringify(row), row);
        else whole = false;
      }
    } catch {
      whole = false;
    }
  }
  return { rows: [...found.values()], whole };
}

function write(
  mended: string,
  broken: string,
  { rows, whole }: { readonly rows: readonly Head[]; readonly whole: boolean },
  names: readonly Name[],
): void {
  /** The start position of each row, by stream and end position. */
  const starts = new Map<string, Map<number, number>>();
  for (const row of rowsInPages(broken)) {
    const ends = starts.get(row.stream) ?? new Map<number, number>();
    starts.set(row.stream, ends.set(row.after + linesIn(row), row.after));
  }
  const heads = new Map<string, Omit<Head, 'last'>>(rows.map((head) => [head.stream, head]));
  // A stream without a head was deleted, unless heads are missing.
  for (const [stream, ends] of whole ? [] : starts) {
    if (!heads.has(stream)) heads.set(stream, { stream, length: Math.max(...ends.keys()) });
  }

  const db = openSqliteFile(mended);
  const addHead = db.prepare('INSERT INTO heads (stream, length, last, at, sum) VALUES (?, ?, ?, ?, ?)');
  const addName = db.prepare('INSERT OR REPLACE INTO names VALUES (?, ?, ?, ?)');
  const addRow = db.prepare(
    'INSERT INTO log (id, stream, after, prev, commands, lines, sum) VALUES (?, ?, ?, ?, ?, ?, ?)',
  );
  db.transaction(() => {
    const places = new Map<string, Place>();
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
        places.set(keyOf(stream, after, end), { id, prev: i === 0 ? null : id - 1 });
      });
      const last = parts.length === 0 ? 0 : id;
      addHead.run(stream, length, last, at, headChecksum({ stream, length, last, at }));
    }
    for (const row of rowsInPages(broken)) {
      const key = keyOf(row.stream, row.after, row.after + linesIn(row));
      const place = places.get(key);
      if (place === undefined) continue;
      places.delete(key);
      addRow.run(place.id, row.stream, row.after, place.prev, row.commands, row.lines, row.sum);
    }
    for (const { stream, member, name, sum = null } of names) addName.run(stream, member, name, sum);
  })();
  db.close();
}
