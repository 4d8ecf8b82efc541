/** The `names` table in PostgreSQL. A row with a flipped bit is corrected before its stream is read or erased. */
import type { Pool } from 'pg';
import { CACHE_KINDS, isCache } from '#shared/host/base/stream-names.ts';
import { BEYOND_REPAIR, correctedName, streamsOneBitAway, type OnDamage, type RawNameRow } from './correct-row.ts';
import { NAME_CHECKSUM_SQL } from './postgres-schema.ts';
import { isIntactName, nameChecksum, type NameRow } from './row-checksum.ts';
import { wallTime } from '../system/system-clock.ts';

export interface NamesTable {
  /** The stream's rows, including those that are beyond repair. */
  readonly rowsOf: (stream: string) => Promise<readonly NameRow[]>;
  /** Brings back the rows that a damaged key hides, so that a deletion finds them. True if any row was damaged. */
  readonly check: (stream: string) => Promise<boolean>;
  /** Checks this hour's share of the rows, and adds the checksums that an older server left out. */
  readonly scrub: () => Promise<void>;
}

interface Found extends Required<NameRow> {
  /** `place` and `writer` together identify one version of a row, whatever has happened to its key. */
  readonly place: string;
  readonly writer: string;
  /** Set if there is no `sum`: whether the row matches the checksum that PostgreSQL computed. */
  readonly matches: boolean | null;
}

const FIND = `
  SELECT ctid::text AS place, xmin::text AS writer, stream, member, name, sum,
    CASE WHEN sum IS NULL THEN checksum = ${NAME_CHECKSUM_SQL} END AS matches
    FROM three_armies.names`;
const THAT_VERSION = 'ctid = $1::tid AND xmin::text = $2';
/** Unlike the other conversions, `textsend` accepts invalid UTF-8. */
const AS_BYTES = `
  SELECT textsend(stream) AS stream, textsend(member) AS member, textsend(name) AS name,
    coalesce(sum, ${BEYOND_REPAIR}) & 4294967295 AS sum
    FROM three_armies.names WHERE ${THAT_VERSION}`;
const ADD_SUMS = `
  UPDATE three_armies.names SET sum = given.sum
    FROM unnest($1::tid[], $2::text[], $3::bigint[]) AS given (place, writer, sum)
    WHERE ctid = ANY($1) AND ctid = place AND xmin::text = writer`;
/** Scans by physical position in the table, because the order of damaged keys can't be trusted. */
const SCRUB = `${FIND}
  WHERE ctid >= $1::tid AND ctid < $2::tid AND (sum IS NULL OR split_part(stream, '/', 1) <> ALL($3))`;
const PAGES = `SELECT pg_relation_size($1::regclass) / current_setting('block_size')::integer AS pages`;
const SCRUBBED_PAGES = 32;
const HOUR_MS = 3_600_000;
const DUPLICATE_KEY = '23505';

const isNewlyDamaged = (row: Found): boolean =>
  row.matches === false || (row.sum !== BEYOND_REPAIR && !isIntactName(row));

/** The range of a table's pages that is checked in this hour, as two row positions. It moves on with the clock, and wraps around. */
export async function pagesToScrub(pool: Pool, table: 'heads' | 'names'): Promise<string[]> {
  const [{ pages = 0 } = {}] = (await pool.query<{ pages?: number }>(PAGES, [`three_armies.${table}`])).rows;
  const share = Math.floor(wallTime() / HOUR_MS) % Math.max(1, Math.ceil(pages / SCRUBBED_PAGES));
  return [share, share + 1].map((one) => `(${one * SCRUBBED_PAGES},0)`);
}

export function namesTable(pool: Pool, onDamage: OnDamage): NamesTable {
  async function repair({ place, writer }: Found): Promise<void> {
    const [raw] = (await pool.query<RawNameRow>(AS_BYTES, [place, writer])).rows;
    // Another server has replaced the row meanwhile.
    if (raw === undefined) return;
    const { stream, member, name, sum } = correctedName(raw);
    try {
      await pool.query(
        `UPDATE three_armies.names SET stream = $3, member = $4, name = $5, sum = $6 WHERE ${THAT_VERSION}`,
        [place, writer, stream, member, name, sum],
      );
    } catch (error) {
      if ((error as { readonly code?: string }).code !== DUPLICATE_KEY) throw error;
      // Another row with the corrected key was written later, so delete this one.
      await pool.query(`DELETE FROM three_armies.names WHERE ${THAT_VERSION}`, [place, writer]);
    }
    onDamage(stream, sum === BEYOND_REPAIR ? 'damaged' : 'corrected');
  }

  async function find(stream: string): Promise<readonly Found[]> {
    const streams = isCache(stream) ? [stream] : [stream, ...streamsOneBitAway(stream)];
    return (await pool.query<Found>(`${FIND} WHERE stream = ANY($1)`, [streams])).rows;
  }

  /** False if none was damaged. */
  async function repairAll(rows: readonly Found[]): Promise<boolean> {
    const damaged = rows.filter(isNewlyDamaged);
    for (const row of damaged) await repair(row);
    return damaged.length > 0;
  }

  async function rowsOf(stream: string): Promise<readonly NameRow[]> {
    const found = await find(stream);
    const rows = (await repairAll(found)) ? await find(stream) : found;
    return rows.filter((row) => row.stream === stream && row.matches !== false);
  }

  async function scrub(): Promise<void> {
    const { rows } = await pool.query<Found>(SCRUB, [...(await pagesToScrub(pool, 'names')), CACHE_KINDS]);
    await repairAll(rows);
    const older = rows.filter(({ matches }) => matches === true);
    const columns = [older.map(({ place }) => place), older.map(({ writer }) => writer), older.map(nameChecksum)];
    if (older.length > 0) await pool.query(ADD_SUMS, columns);
  }

  return {
    rowsOf,
    check: async (stream) => !isCache(stream) && repairAll(await find(stream)),
    scrub,
  };
}
