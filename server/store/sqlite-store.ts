/** Streams in one SQLite file, durable at every commit. How they lie in it, and why, is in `sqlite-file.ts`. */
import { wallTime } from '../system/system-clock.ts';
import { checkAppends } from '../../shared/host/base/check-appends.ts';
import { DamagedStream } from '../../shared/host/base/damaged-stream.ts';
import { isSound, sumOf, type Row } from './row-check.ts';
import { openSqliteFile } from './sqlite-file.ts';
import { sweeperOf } from './sweeper.ts';
import type { Append, Kept, Store, Stretch } from '../../shared/host/base/store.ts';
import { appendInGroups } from '../../shared/host/base/tied-appends.ts';

interface Head {
  readonly length: number;
  readonly last: number;
  readonly at: number;
}

interface LinkedRow extends Row {
  readonly prev: number | null;
}

/** SQLite finds that the file makes no sense there. */
const SENSELESS = /^SQLITE_(CORRUPT|TOOBIG|NOMEM)/;

const damaged = (stream: string, what: string) => new DamagedStream(stream, `stream ${stream} cannot be read: ${what}`);

export function sqliteStore(file: string, now: () => number = wallTime): Store {
  const db = openSqliteFile(file);
  const sweeper = sweeperOf(db);
  const head = db.prepare<[string], Head>('SELECT length, last, at FROM heads WHERE stream = ?');
  const setHead = db.prepare<[string, number, number | bigint, number]>(
    `INSERT INTO heads (stream, length, last, at) VALUES (?, ?, ?, ?)
     ON CONFLICT DO UPDATE SET length = excluded.length, last = excluded.last, at = excluded.at`,
  );
  const idle = db.prepare<[number], { stream: string }>('SELECT stream FROM heads WHERE at < ?');
  const row = db.prepare<[number], LinkedRow>('SELECT stream, after, prev, commands, lines, sum FROM log WHERE id = ?');
  const addRow = db.prepare<[string, number, number | null, string, string, number]>(
    'INSERT INTO log (stream, after, prev, commands, lines, sum) VALUES (?, ?, ?, ?, ?, ?)',
  );
  const names = db.prepare<[string], { member: string; name: string }>(
    'SELECT member, name FROM names WHERE stream = ?',
  );
  const setName = db.prepare<[string, string, string]>('INSERT OR REPLACE INTO names VALUES (?, ?, ?)');
  const forgetName = db.prepare<[string, string]>('DELETE FROM names WHERE stream = ? AND member = ?');

  const drop = db.prepare<[number, string]>('INSERT OR REPLACE INTO dropped VALUES (?, ?)');
  const dropHead = db.prepare<[string]>('DELETE FROM heads WHERE stream = ?');
  const dropNames = db.prepare<[string]>('DELETE FROM names WHERE stream = ?');

  function append({ stream, after, lines, commands, quiet = false }: Append): Kept {
    const found = head.get(stream);
    if ((found?.length ?? 0) !== after) return 'stale';
    const said = { stream, after, commands: commands.join(' '), lines: lines.join('\n') };
    const { lastInsertRowid } = addRow.run(stream, after, found?.last ?? null, said.commands, said.lines, sumOf(said));
    setHead.run(stream, after + lines.length, lastInsertRowid, quiet && found ? found.at : now());
    return 'kept';
  }

  // Immediate: nobody else writes between reading a head and setting it. Whatever is thrown rolls everything back.
  const commit = db.transaction((appends: readonly Append[]) =>
    appendInGroups(appends, (stream) => head.get(stream)?.length ?? 0, append),
  );

  /** Walks back from the end. Rows that do not join up are damage; each step is shorter, so no damage leads in circles. */
  function read(stream: string, after: number): readonly Stretch[] {
    const stretches: Stretch[] = [];
    const { length: end, last } = head.get(stream) ?? { length: 0, last: null };
    let before = end;
    const from = after < 0 ? Math.max(0, end + after) : after;
    for (let id = last; before > from;) {
      const found = id === null ? undefined : row.get(id);
      const lines = found === undefined ? [] : String(found.lines).split('\n');
      if (found?.stream !== stream || found.after + lines.length !== before || !isSound(found)) {
        throw damaged(stream, `the part that ends after line ${before} is missing or damaged`);
      }
      stretches.push({ after: found.after, lines, commands: found.commands === '' ? [] : found.commands.split(' ') });
      before = found.after;
      id = found.prev;
    }
    return stretches.reverse();
  }

  /** Damaged or not, the stream is gone, and may begin anew. Its rows follow, a few at a time. */
  const remove = db.transaction((stream: string) => {
    const found = head.get(stream);
    if (found !== undefined) drop.run(found.last, stream);
    dropHead.run(stream);
    dropNames.run(stream);
  });

  const setNames = db.transaction((stream: string, all: ReadonlyMap<string, string>) => {
    dropNames.run(stream);
    for (const [member, name] of all) setName.run(stream, member, name);
  });

  // better-sqlite3 is synchronous; what it throws becomes a rejection.
  const later = <T>(work: () => T): Promise<T> =>
    new Promise((resolve) => {
      resolve(work());
    });

  /** Of what leaves something behind that is to be forgotten. */
  const forgetting = (work: () => unknown): Promise<void> =>
    later(() => {
      work();
      sweeper.soon();
    });

  return {
    commit: (appends) =>
      later(() => {
        checkAppends(appends);
        return commit.immediate(appends);
      }),
    read: (stream, after = 0) =>
      later(() => {
        try {
          return read(stream, after);
        } catch (error) {
          const { code = '', message } = error as { readonly code?: string; readonly message: string };
          throw SENSELESS.test(code) ? damaged(stream, message) : error;
        }
      }),
    idleSince: (moment) => later(() => idle.all(moment).map(({ stream }) => stream)),
    lengths: (streams) =>
      later(
        () =>
          new Map(
            streams.flatMap((stream) => {
              const found = head.get(stream);
              return found === undefined ? [] : [[stream, found.length] as const];
            }),
          ),
      ),
    lastAt: (stream) => later(() => head.get(stream)?.at ?? null),
    remove: (stream) => forgetting(() => remove.immediate(stream)),
    setName: (stream, member, name) => forgetting(() => setName.run(stream, member, name)),
    setNames: (stream, all) => forgetting(() => setNames.immediate(stream, all)),
    names: (stream) => later(() => new Map(names.all(stream).map(({ member, name }) => [member, name]))),
    forgetName: (stream, member) => forgetting(() => forgetName.run(stream, member)),
    close: () =>
      later(() => {
        sweeper.stop();
        db.close();
      }),
  };
}
