/** Stores streams in PostgreSQL, which many servers may share. `postgres-schema.ts` has the layout. */
import { types, type CustomTypesConfig, type Pool, type PoolClient } from 'pg';
import { NewerStream } from '#shared/host/base/log-version.ts';
import {
  checkAppends,
  appendGroupsOf,
  DamagedStream,
  type Append,
  type AppendResult,
  type ServerStore,
  type StoredChunk,
} from '#shared/host/base/store.ts';
import { isKey } from '#shared/host/base/stream-names.ts';
import { wallTime } from '../system/system-clock.ts';
import { correctedKey, type OnDamage } from './correct-row.ts';
import { namesTable, pagesToScrub } from './postgres-names.ts';
import { HEAD_CHECKSUM_SQL } from './postgres-schema.ts';
import { isIntactRow, isIntactName, nameChecksum, rowChecksum } from './row-checksum.ts';
import { postgresHeartbeat } from './postgres-heartbeat.ts';

const INTACT_HEAD = `checksum = ${HEAD_CHECKSUM_SQL}`;

/**
 * Each stream may appear only once. The length in its head is the only lock. A second writer waits for the first, and
 * then finds a different length. An append is stale if its stream is not returned.
 */
const KEEP_NEW = `
  begun AS (
    INSERT INTO three_armies.heads (stream, length, at, version)
      SELECT stream, count, $8::bigint, $9::integer FROM new WHERE after = 0
      ON CONFLICT DO NOTHING
      RETURNING stream
  ), grown AS (
    UPDATE three_armies.heads
      SET length = after + count, version = $9::integer, at = CASE WHEN quiet THEN heads.at ELSE $8::bigint END
      FROM new
      WHERE heads.stream = new.stream AND heads.length = after AND after > 0 AND version <= $9::integer
      RETURNING heads.stream
  ), kept AS (
    SELECT stream FROM begun UNION ALL SELECT stream FROM grown
  ), added AS (
    INSERT INTO three_armies.log (stream, after, commands, lines, sum)
      SELECT stream, after, commands, lines, sum FROM new JOIN kept USING (stream)
  )
  SELECT stream FROM kept`;

const COLUMNS = '$1::text[], $2::integer[], $3::integer[], $4::text[], $5::text[], $6::bigint[], $7::boolean[]';
const NAMES = 'stream, after, count, commands, lines, sum, quiet';
const APPEND = `WITH new AS (SELECT * FROM unnest(${COLUMNS}) AS new (${NAMES})), ${KEEP_NEW}`;

/**
 * Locks the heads first, and skips each group that has a stale append. This is also a single statement, so a hung
 * server holds no lock. A new stream has no head to lock, but its name is random. `seen` is the head as the update will
 * see it, and `locked` is the current head. Both must match.
 */
const APPEND_TIED = `
  WITH given AS (
    SELECT * FROM unnest(${COLUMNS}, $10::integer[]) AS given (${NAMES}, tie)
  ), locked AS (
    SELECT stream, length, version FROM three_armies.heads WHERE stream = ANY($1) ORDER BY stream FOR UPDATE
  ), new AS (
    SELECT * FROM given WHERE tie <> ALL (ARRAY(
      SELECT tie FROM given LEFT JOIN locked USING (stream) LEFT JOIN three_armies.heads AS seen USING (stream)
        WHERE coalesce(locked.length, 0) <> after OR coalesce(seen.length, 0) <> after OR locked.version > $9::integer
    ))
  ), ${KEEP_NEW}`;

/** Reads from the row with line `$2` + 1 (from the end if negative). Head and rows share one snapshot. */
const READ = `
  WITH head AS (
    SELECT stream, length, version, CASE WHEN $2::integer < 0 THEN greatest(0, length + $2) ELSE $2 END AS wanted,
      ${INTACT_HEAD} AS intact
      FROM three_armies.heads WHERE stream = $1
  )
  SELECT intact, length, version, wanted, after, commands, lines, sum
    FROM head LEFT JOIN three_armies.log ON log.stream = head.stream AND wanted < length AND after >= (
      SELECT max(first.after) FROM three_armies.log AS first WHERE first.stream = head.stream AND first.after <= wanted
    )
    ORDER BY after`;

/**
 * Rebuilds a head that is corrupt, or lost through a damaged key, from its stream's last row. It counts as used just now.
 * The lock keeps a stream that is being removed from getting its head back.
 */
const REBUILD_HEAD = `
  INSERT INTO three_armies.heads AS old (stream, length, at, version)
    SELECT stream, after + cardinality(string_to_array(lines, E'\\n')), $2, $3
      FROM three_armies.log WHERE stream = $1 ORDER BY after DESC LIMIT 1 FOR SHARE
    ON CONFLICT (stream) DO UPDATE
      SET stream = excluded.stream, length = excluded.length, at = excluded.at, version = excluded.version
      WHERE old.ctid IN (SELECT ctid FROM three_armies.heads WHERE stream = $1 AND NOT ${INTACT_HEAD})`;

const SET_NAMES = `
  INSERT INTO three_armies.names (stream, member, name, sum)
    SELECT $1, * FROM unnest($2::text[], $3::text[], $4::bigint[])
    ON CONFLICT (stream, member) DO UPDATE SET name = excluded.name, sum = excluded.sum`;

/** Finds the appends that are already stored, with identical content, at the end of their streams. */
const ALREADY_STORED = `
  SELECT stream FROM unnest($1::text[], $2::integer[], $3::integer[], $4::text[], $5::text[])
      AS given (stream, after, count, commands, lines)
    JOIN three_armies.heads USING (stream) JOIN three_armies.log USING (stream, after, commands, lines)
    WHERE length = after + count`;

const DUE = 'SELECT stream FROM three_armies.reviews WHERE due <= $1';
const SET_DUE = `
  INSERT INTO three_armies.reviews SELECT DISTINCT unnest($1::text[]), $2::bigint
    ON CONFLICT (stream) DO UPDATE SET due = excluded.due`;

const DAMAGED_HEADS = `SELECT stream FROM three_armies.heads WHERE ctid >= $1::tid AND ctid < $2::tid AND NOT ${INTACT_HEAD}`;

const SIZE = `
  SELECT sum(pg_total_relation_size(oid))::bigint AS used
    FROM pg_class WHERE relnamespace = 'three_armies'::regnamespace AND relkind = 'r'`;

interface FoundRow {
  readonly intact: boolean;
  readonly length: number;
  readonly version: number;
  readonly wanted: number;
  /** Null where the stream has no such row. */
  readonly after: number | null;
  readonly commands: string;
  readonly lines: string;
  readonly sum: number;
}

const CORRUPT = /^XX00[12]$/;
const INVALID_INPUT = /^(22|23|54)/;
const DEADLOCK = '40P01';

/** Parses 64-bit integers as numbers instead of strings. Ours are timestamps and checksums, which fit in a number. */
export const PG_TYPE_PARSERS: CustomTypesConfig = {
  getTypeParser: (type, format) => (type === types.builtins.INT8 ? Number : types.getTypeParser(type, format)) as never,
};

const codeOf = (error: unknown): string => (error as { readonly code?: string }).code ?? '';

/** The escape character for NUL, which PostgreSQL text cannot hold. JSON has no NUL, but a store must hold any line. */
const ESCAPE = '\u001a';
const escapeNul = (text: string): string =>
  text.includes('\0') || text.includes(ESCAPE)
    ? text.replaceAll(ESCAPE, `${ESCAPE}m`).replaceAll('\0', `${ESCAPE}0`)
    : text;
const unescapeNul = (text: string): string => text.replaceAll(`${ESCAPE}0`, '\0').replaceAll(`${ESCAPE}m`, ESCAPE);

const damaged = (stream: string, what: string) => new DamagedStream(stream, `stream ${stream} cannot be read: ${what}`);

export interface Pools {
  /** A separate pool with one connection, so that long reads do not block writes. */
  readonly writing: Pool;
  readonly reading: Pool;
}

/** `version`: the newest log version that this server can read. */
export function postgresStore({ writing, reading }: Pools, version: number, onDamage: OnDamage): ServerStore {
  const names = namesTable(reading, onDamage);

  /** Runs `work` atomically. After an error, the connection is not reused. */
  async function inTransaction<Result>(work: (client: PoolClient) => Promise<Result>): Promise<Result> {
    const client = await writing.connect();
    try {
      await client.query('BEGIN');
      const result = await work(client);
      await client.query('COMMIT');
      client.release();
      return result;
    } catch (error) {
      client.release(true);
      throw error;
    }
  }

  /** Resolves to the streams whose appends were stored. */
  async function append(to: Pick<Pool, 'query'>, appends: readonly Append[]): Promise<readonly string[]> {
    // All servers use the same order. Otherwise, two servers could deadlock on each other's streams.
    const sorted = [...appends].sort((a, b) => (a.stream < b.stream ? -1 : 1));
    const columns = columnsOf(sorted);
    const [, , , commands, lines] = columns;
    const sums = sorted.map(({ stream, after }, i) =>
      rowChecksum({ stream, after, commands: commands[i] ?? '', lines: lines[i] ?? '' }),
    );
    const quiet = sorted.map((one) => one.quiet === true);
    const values = [...columns, sums, quiet, wallTime(), version];
    const { rows } = await (appends.some(({ tied }) => tied === true)
      ? to.query<{ stream: string }>(APPEND_TIED, [...values, tiesOf(appends, sorted)])
      : to.query<{ stream: string }>(APPEND, values));
    return rows.map(({ stream }) => stream);
  }

  /** True if the last commit failed but may have been stored. Its connection may have broken before the response. */
  let isInDoubt = false;

  async function commitOnce(appends: readonly Append[]): Promise<readonly AppendResult[]> {
    const streams = new Set(await append(writing, appends));
    if (isInDoubt && streams.size < appends.length) {
      const { rows: stored } = await writing.query<{ stream: string }>(ALREADY_STORED, [...columnsOf(appends)]);
      for (const { stream } of stored) streams.add(stream);
    }
    return appends.map(({ stream }) => (streams.has(stream) ? 'kept' : 'stale'));
  }

  /** Commits group by group, because one statement can append to each stream only once. */
  async function commitByGroup(appends: readonly Append[]): Promise<readonly AppendResult[]> {
    return inTransaction(async (client) => {
      const kept: AppendResult[] = [];
      for (const group of appendGroupsOf(appends)) {
        const streams = await append(client, group);
        for (const { stream } of group) kept.push(streams.includes(stream) ? 'kept' : 'stale');
      }
      return kept;
    });
  }

  async function commit(appends: readonly Append[]): Promise<readonly AppendResult[]> {
    const isEachOnce = new Set(appends.map(({ stream }) => stream)).size === appends.length;
    try {
      const kept = await (isEachOnce ? commitOnce : commitByGroup)(appends);
      isInDoubt = false;
      return kept;
    } catch (error) {
      if (codeOf(error) === DEADLOCK) return commit(appends);
      isInDoubt = true;
      throw INVALID_INPUT.test(codeOf(error)) ? new RangeError((error as Error).message, { cause: error }) : error;
    }
  }

  async function rebuildHead(stream: string): Promise<boolean> {
    const { rowCount } = await reading.query(REBUILD_HEAD, [stream, wallTime(), version]);
    if (rowCount === 1) onDamage(stream, 'corrected');
    return rowCount === 1;
  }

  async function readKey(stream: string): Promise<readonly StoredChunk[]> {
    const { rows } = await reading.query<{ bytes: Buffer; sum: number }>(
      'SELECT textsend(lines) AS bytes, sum & 4294967295 AS sum FROM three_armies.log WHERE stream = $1',
      [stream],
    );
    const line = rows[0] === undefined ? null : correctedKey(stream, rows[0].bytes, rows[0].sum);
    if (line === null) throw damaged(stream, 'the key is corrupt');
    onDamage(stream, 'corrected');
    return [{ after: 0, lines: [line], commands: [] }];
  }

  async function namesIn(stream: string, intact: boolean): Promise<ReadonlyMap<string, string>> {
    const rows = (await names.rowsOf(stream)).filter((row) => isIntactName(row) === intact);
    return new Map(rows.map(({ member, name }) => [member, unescapeNul(name)]));
  }

  async function readStream(stream: string, after: number): Promise<readonly StoredChunk[]> {
    const { rows } = await reading.query<FoundRow>(READ, [stream, after]);
    const [head] = rows;
    if (head?.intact !== true && (await rebuildHead(stream))) return readStream(stream, after);
    if (head === undefined) return [];
    if (!head.intact) throw damaged(stream, 'its head row is corrupt');
    if (head.version > version) throw new NewerStream(stream);
    if (head.wanted >= head.length) return [];
    if (head.after === null) throw damaged(stream, `the chunk containing line ${head.wanted + 1} is missing`);
    let at = head.after;
    const stretches = rows.map(({ after: start, commands, lines, sum }): StoredChunk => {
      if (start !== at || !isIntactRow({ stream, after: at, commands, lines, sum })) {
        throw damaged(stream, `the chunk after line ${at} is missing or corrupt`);
      }
      const stretch = {
        after: at,
        lines: unescapeNul(lines).split('\n'),
        commands: commands === '' ? [] : commands.split(' '),
      };
      at += stretch.lines.length;
      return stretch;
    });
    if (at !== head.length) throw damaged(stream, `expected ${head.length} lines, found ${at}`);
    return stretches;
  }

  return {
    commit: async (appends) => {
      checkAppends(appends);
      return appends.length === 0 ? [] : commit(appends);
    },
    read: async (stream, after = 0) => {
      try {
        return await readStream(stream, after);
      } catch (error) {
        if (error instanceof DamagedStream && isKey(stream)) return readKey(stream);
        throw CORRUPT.test(codeOf(error)) ? damaged(stream, (error as Error).message) : error;
      }
    },
    idleSince: async (moment) => {
      const { rows } = await reading.query<{ stream: string }>(
        `SELECT stream FROM three_armies.heads WHERE at < $1 AND ${INTACT_HEAD}`,
        [moment],
      );
      return rows.map(({ stream }) => stream);
    },
    dueBy: async (moment) => {
      const { rows } = await reading.query<{ stream: string }>(DUE, [Math.floor(moment)]);
      return rows.map(({ stream }) => stream);
    },
    setDue: async (streams, moment) => {
      await (moment === Infinity
        ? reading.query('DELETE FROM three_armies.reviews WHERE stream = ANY($1)', [streams])
        : reading.query(SET_DUE, [streams, Math.ceil(moment)]));
    },
    // This is also the database health check, so it uses the write pool with its shorter timeout.
    lengths: async (streams) => {
      const { rows } = await writing.query<{ stream: string; length: number }>(
        'SELECT stream, length FROM three_armies.heads WHERE stream = ANY($1)',
        [streams],
      );
      return new Map(rows.map(({ stream, length }) => [stream, length]));
    },
    // A corrupt head counts as used just now, so that a corrupt date causes no deletion.
    lastAt: async (stream) => {
      const { rows } = await reading.query<{ at: number }>(
        `SELECT CASE WHEN ${INTACT_HEAD} THEN at ELSE $2 END AS at FROM three_armies.heads WHERE stream = $1`,
        [stream, wallTime()],
      );
      return rows[0]?.at ?? null;
    },
    // Deletes the head first. A concurrent append waits for it, and then finds no stream.
    remove: async (stream) => {
      await names.check(stream);
      await inTransaction(async (client) => {
        for (const table of ['heads', 'log', 'names', 'reviews']) {
          await client.query(`DELETE FROM three_armies.${table} WHERE stream = $1`, [stream]);
        }
      });
    },
    setName: async (stream, member, name) => {
      await writing.query(SET_NAMES, nameColumns(stream, new Map([[member, name]])));
    },
    setNames: async (stream, all) => {
      await names.check(stream);
      await inTransaction(async (client) => {
        await client.query('DELETE FROM three_armies.names WHERE stream = $1', [stream]);
        await client.query(SET_NAMES, nameColumns(stream, all));
      });
    },
    names: (stream) => namesIn(stream, true),
    damagedNames: (stream) => namesIn(stream, false),
    // Delete before checking for damage. Checking first would let a later write of this name overtake the deletion.
    forgetName: async (stream, member) => {
      const forget = () =>
        writing.query('DELETE FROM three_armies.names WHERE stream = $1 AND member = $2', [stream, member]);
      await forget();
      if (await names.check(stream)) await forget();
    },
    scrub: async () => {
      const { rows } = await reading.query<{ stream: string }>(DAMAGED_HEADS, await pagesToScrub(reading, 'heads'));
      for (const { stream } of rows) await rebuildHead(stream);
      await names.scrub();
    },
    diskUse: async () => {
      const { rows } = await reading.query<{ used: number }>(SIZE);
      return { used: rows[0]?.used ?? 0, free: Infinity };
    },
    heartbeat: postgresHeartbeat(reading),
    close: async () => {
      await Promise.all([writing.end(), reading.end()]);
    },
  };
}

/** The columns as they are stored: streams, previous lengths, line counts, commands, lines. */
function columnsOf(appends: readonly Append[]) {
  return [
    appends.map(({ stream }) => stream),
    appends.map(({ after }) => after),
    appends.map(({ lines }) => lines.length),
    appends.map(({ commands }) => commands.join(' ')),
    appends.map(({ lines }) => escapeNul(lines.join('\n'))),
  ] as const;
}

function nameColumns(stream: string, names: ReadonlyMap<string, string>): unknown[] {
  const rows = [...names].map(([member, name]) => ({ stream, member, name: escapeNul(name) }));
  return [stream, [...names.keys()], rows.map(({ name }) => name), rows.map(nameChecksum)];
}

/** The group number of each append, in the order of `sorted`. */
function tiesOf(appends: readonly Append[], sorted: readonly Append[]): readonly (number | undefined)[] {
  const ties = new Map(appendGroupsOf(appends).flatMap((group, i) => group.map((one) => [one, i] as const)));
  return sorted.map((one) => ties.get(one));
}
