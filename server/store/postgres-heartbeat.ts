/**
 * The heartbeat that all servers of a PostgreSQL database share. A dump contains its row, so the row names the transaction that
 * wrote it. If PostgreSQL says that another one did, the database has been restored.
 */
import type { Pool } from 'pg';
import type { Heartbeat } from '#shared/host/base/store.ts';

const LAST = 'SELECT at, xmin::text::bigint = writer & 4294967295 AS original FROM three_armies.heartbeat';
const BEAT = `
  INSERT INTO three_armies.heartbeat VALUES (true, $1, txid_current())
    ON CONFLICT (id) DO UPDATE SET at = excluded.at, writer = excluded.writer`;

export function postgresHeartbeat(pool: Pool): Heartbeat {
  return {
    async last() {
      const [row] = (await pool.query<{ at: number; original: boolean }>(LAST)).rows;
      if (row === undefined) return null;
      return row.original ? row.at : 'restored';
    },
    async beat(now) {
      await pool.query(BEAT, [now]);
    },
  };
}
