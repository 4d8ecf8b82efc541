/** The `names` table of a SQLite file. A row with a flipped bit is corrected before its stream is read or erased. */
import type { DatabaseSync } from 'node:sqlite';
import { isCache, serverStream } from '#shared/host/base/stream-names.ts';
import { BEYOND_REPAIR, correctedName, streamsOneBitAway, type OnDamage, type RawNameRow } from './correct-row.ts';
import { isIntactName, nameChecksum, type NameRow } from './row-checksum.ts';
import { pragma, query, transaction } from './sqlite.ts';
import { NAMES_TABLE_SQL } from './sqlite-file.ts';

export interface NamesTable {
  /** The stream's rows, including those that are beyond repair. */
  readonly rowsOf: (stream: string) => readonly NameRow[];
  readonly set: (stream: string, member: string, name: string) => void;
  readonly forget: (stream: string, member: string) => void;
  readonly clear: (stream: string) => void;
  /** Checks the next share of the rows. It goes on where the last call ended. */
  readonly scrub: () => void;
  /** Stores how far the scrubs have come, so that a server which runs for only an hour a day still gets through. */
  readonly saveScrub: () => void;
}

/** About a millisecond's work. A scrub goes on to the end of the stream that it has reached. */
const SCRUBBED_ROWS = 250;

/** In a file of this version or later, a missing checksum is damage too. */
const ALL_CHECKED = 6;

function isNewlyDamaged(row: NameRow, version = ALL_CHECKED): boolean {
  return row.sum === null ? version >= ALL_CHECKED : row.sum !== BEYOND_REPAIR && !isIntactName(row);
}

/** Every row, in the order of the file, with the damaged ones corrected or marked. */
export function* checkedNames(db: DatabaseSync): Generator<{ row: NameRow; wasDamaged: boolean }> {
  const version = Number(pragma(db, 'user_version'));
  const asBytes = ['stream', 'member', 'name'].map((one) => `CAST(coalesce(${one}, '') AS BLOB) AS raw_${one}`);
  type Found = NameRow & Readonly<Record<`raw_${Exclude<keyof RawNameRow, 'sum'>}`, Buffer>>;
  for (const found of query<Found>(db, `SELECT *, ${asBytes.join()} FROM names`).iterate()) {
    const { raw_stream: stream, raw_member: member, raw_name: name, ...row } = found;
    const wasDamaged = isNewlyDamaged(row, version);
    yield { row: wasDamaged ? correctedName({ stream, member, name, sum: Number(row.sum) }) : row, wasDamaged };
  }
}

export function namesTable(db: DatabaseSync, onDamage: OnDamage): NamesTable {
  const own = query<NameRow>(db, 'SELECT * FROM names WHERE stream = ?');
  const onwards = query<NameRow>(db, 'SELECT * FROM names WHERE stream >= ? ORDER BY stream');
  const backwards = query<NameRow>(db, 'SELECT * FROM names WHERE stream < ? ORDER BY stream DESC');
  const among = query<NameRow>(db, 'SELECT * FROM names WHERE stream IN (SELECT value FROM json_each(?))');
  const replace = db.prepare('INSERT OR REPLACE INTO names VALUES (?, ?, ?, ?)');
  const forget = db.prepare('DELETE FROM names WHERE stream = ? AND member = ?');
  const clear = db.prepare('DELETE FROM names WHERE stream = ?');

  /** A damaged key leaves its row out of order, where SQLite can't find it to replace it. So the table is written anew. */
  const rewrite = transaction(db, (): readonly NameRow[] => {
    const rows = [...checkedNames(db)];
    const damaged = rows.flatMap(({ row, wasDamaged }) => (wasDamaged ? [row] : []));
    db.exec(`DROP TABLE names; ${NAMES_TABLE_SQL}`);
    // An intact row with the same key was written later, so it replaces the corrected one.
    for (const row of [...damaged, ...rows.flatMap((one) => (one.wasDamaged ? [] : [one.row]))])
      replace.run(row.stream, row.member, row.name, Number(row.sum));
    return damaged;
  });

  function repair(): void {
    for (const { stream, sum } of rewrite()) onDamage(stream, sum === BEYOND_REPAIR ? 'damaged' : 'corrected');
  }

  /** Whether a damaged row comes before the first intact one of another stream. */
  function meetsDamage(rows: Iterable<NameRow>, stream: string | null): boolean {
    for (const row of rows) {
      if (isNewlyDamaged(row)) return true;
      if (stream !== null && row.stream !== stream) break;
    }
    return false;
  }

  /**
   * Repairs the table if this stream's rows may be damaged. A damaged key can mislead the search for a stream, but the
   * search then ends beside that key, so the neighbouring rows are checked too.
   */
  function check(stream: string): void {
    if (isCache(stream)) return;
    if (
      meetsDamage(onwards.iterate(stream), stream) ||
      meetsDamage(backwards.iterate(stream), stream) ||
      meetsDamage(among.iterate(JSON.stringify(streamsOneBitAway(stream))), null)
    )
      repair();
  }

  function set(stream: string, member: string, name: string): void {
    replace.run(stream, member, name, nameChecksum({ stream, member, name }));
  }

  /** Where the next scrub begins. Null at the first damaged row. It skips the caches, which are large and can be rebuilt. */
  function scrubFrom(first: string, rows = SCRUBBED_ROWS): string | null {
    let left = rows;
    let last = first;
    let cache: string | null = null;
    for (const row of onwards.iterate(first)) {
      if (isNewlyDamaged(row)) return null;
      if (row.sum === BEYOND_REPAIR) continue;
      if (left <= 0 && row.stream !== last) return row.stream;
      if (isCache(row.stream)) {
        cache = row.stream;
        break;
      }
      left -= 1;
      last = row.stream;
    }
    // The character after the slash is 0, so this is the first key beyond that kind of cache.
    return cache === null ? '' : scrubFrom(cache.replace(/\/.*/, '0'), left);
  }

  const savedScrub = (): string => String(own.get(serverStream('scrub'))?.name ?? '');
  let nextScrub: string | undefined;

  function scrub(): void {
    const next = scrubFrom(nextScrub ?? savedScrub());
    if (next === null) repair();
    else nextScrub = next;
  }

  return {
    rowsOf: (stream) => {
      check(stream);
      return own.all(stream);
    },
    set,
    forget: (stream, member) => {
      check(stream);
      forget.run(stream, member);
    },
    clear: (stream) => {
      check(stream);
      clear.run(stream);
    },
    scrub,
    saveScrub: () => {
      if (nextScrub !== undefined && nextScrub !== savedScrub()) set(serverStream('scrub'), 'next', nextScrub);
    },
  };
}
