/**
 * The PostgreSQL tables. They have their own schema, so the database may hold other data too. Text is compared byte by
 * byte, so indexes stay valid when the system's locales are updated.
 */
import type { ClientBase } from 'pg';

/**
 * PostgreSQL computes these checksums itself, so they stay right when an older server writes a row during a rolling
 * upgrade. They are part of a migration, so never change them.
 */
export const HEAD_CHECKSUM_SQL = `hashtextextended(stream || ' ' || length::text || ' ' || at::text || ' ' || version::text, 0)`;
export const NAME_CHECKSUM_SQL = `hashtextextended(stream || ' ' || member || ' ' || name, 0)`;

/** Migrations, each from one version to the next. Only ever append: an older server may still be running. */
const STEPS: readonly string[] = [
  `
  CREATE TABLE three_armies.version (number integer NOT NULL);
  INSERT INTO three_armies.version VALUES (0);
  CREATE TABLE three_armies.heads (
    stream text COLLATE "C" PRIMARY KEY,
    length integer NOT NULL,
    -- When something was appended last, in milliseconds since 1970.
    at bigint NOT NULL
  ) WITH (fillfactor = 70);
  -- A row for each append. Its commands are joined by spaces, its lines by line breaks; sum is the check of all that.
  CREATE TABLE three_armies.log (
    stream text COLLATE "C" NOT NULL,
    after integer NOT NULL,
    commands text NOT NULL,
    lines text NOT NULL,
    sum bigint NOT NULL,
    PRIMARY KEY (stream, after)
  );
  CREATE TABLE three_armies.names (
    stream text COLLATE "C" NOT NULL,
    member text COLLATE "C" NOT NULL,
    name text NOT NULL,
    PRIMARY KEY (stream, member)
  );
  `,
  // The log version of the last writer: see shared/host/base/log-version.ts.
  'ALTER TABLE three_armies.heads ADD COLUMN version integer NOT NULL DEFAULT 1',
  // The layout that rate-limiter-flexible requires. Losing this data is acceptable.
  `CREATE UNLOGGED TABLE three_armies.guesses (
    key text COLLATE "C" PRIMARY KEY, points integer NOT NULL, expire bigint
  )`,
  // Adding a generated column fills it in for all existing rows.
  `
  ALTER TABLE three_armies.heads ADD COLUMN checksum bigint GENERATED ALWAYS AS (${HEAD_CHECKSUM_SQL}) STORED;
  ALTER TABLE three_armies.names ADD COLUMN checksum bigint GENERATED ALWAYS AS (${NAME_CHECKSUM_SQL}) STORED;
  `,
  // A CRC-32 can locate a flipped bit, and unlike a generated column it survives a dump. An older server's upsert would
  // leave the previous one in place, so its writes replace the whole row.
  `
  ALTER TABLE three_armies.names ADD COLUMN sum bigint;
  CREATE FUNCTION three_armies.replace_name() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    DELETE FROM three_armies.names WHERE stream = NEW.stream AND member = NEW.member AND sum IS NOT NULL;
    RETURN NEW;
  END $$;
  CREATE TRIGGER replace_name BEFORE INSERT ON three_armies.names
    FOR EACH ROW WHEN (NEW.sum IS NULL) EXECUTE FUNCTION three_armies.replace_name();
  `,
  // When each stream is next due for a review. Triggers keep the table, so that it also covers an older server's writes.
  `
  CREATE TABLE three_armies.reviews (stream text COLLATE "C" PRIMARY KEY, due bigint NOT NULL);
  CREATE FUNCTION three_armies.make_due() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO three_armies.reviews VALUES (NEW.stream, 0)
      ON CONFLICT (stream) DO UPDATE SET due = 0 WHERE reviews.due <> 0;
    RETURN NULL;
  END $$;
  CREATE TRIGGER new_stream AFTER INSERT ON three_armies.heads
    FOR EACH ROW EXECUTE FUNCTION three_armies.make_due();
  CREATE TRIGGER changed_class AFTER UPDATE ON three_armies.heads
    FOR EACH ROW WHEN (NEW.stream LIKE 'class/%') EXECUTE FUNCTION three_armies.make_due();
  -- It has at most one row. writer is the id of the transaction that wrote it: see postgres-heartbeat.ts.
  CREATE TABLE three_armies.heartbeat (id boolean PRIMARY KEY, at bigint NOT NULL, writer bigint NOT NULL);
  `,
];

/** The advisory lock that lets one server migrate at a time. It is held until the transaction ends. */
const LOCK = 7_240_316;

interface Found {
  readonly encoding: string;
  readonly schema: boolean;
  readonly version: boolean;
}

/** Creates or migrates the tables. Throws an error for the operator if this server cannot use them. */
export async function prepareTables(client: ClientBase, mustExist = false): Promise<void> {
  await client.query('BEGIN');
  await client.query(`SELECT pg_advisory_xact_lock(${LOCK})`);
  const { rows } = await client.query<Found>(`
    SELECT current_setting('server_encoding') AS encoding,
      to_regnamespace('three_armies') IS NOT NULL AS schema,
      to_regclass('three_armies.version') IS NOT NULL AS version`);
  const [found] = rows;
  if (mustExist && !found?.version) throw new Error('No Three Armies server has used it. Check DATABASE_URL.');
  if (found?.encoding !== 'UTF8') {
    throw new Error(
      `The database encoding is ${found?.encoding}, but UTF8 is required.\nCreate a new database: createdb --encoding=UTF8 --template=template0 NAME`,
    );
  }
  const version = found.version ? await versionIn(client) : 0;
  if (version > STEPS.length) {
    throw new Error('The schema was written by a newer version of Three Armies.\nUpgrade this server.');
  }
  if (!found.schema) await client.query('CREATE SCHEMA three_armies');
  for (const step of STEPS.slice(version)) await client.query(step);
  if (version < STEPS.length) await client.query(`UPDATE three_armies.version SET number = ${STEPS.length}`);
  await client.query('COMMIT');
}

async function versionIn(client: ClientBase): Promise<number> {
  const { rows } = await client.query<{ number: number }>('SELECT number FROM three_armies.version');
  return rows[0]?.number ?? 0;
}
