/** Stores streams in one SQLite file. Every commit is durable. `sqlite-file.ts` explains the layout. */
import { wallTime } from '../system/system-clock.ts';
import {
  isIntact,
  isIntactHead,
  isIntactName,
  rowChecksum,
  headChecksum,
  nameChecksum,
  type Head,
  type Name,
  type Row,
} from './row-checksum.ts';
import { openSqliteFile } from './sqlite-file.ts';
import { eraserOf } from './sqlite-erase-deleted.ts';
import {
  checkAppends,
  appendInGroups,
  DamagedStream,
  type Append,
  type Kept,
  type Store,
  type Stretch,
} from '../../shared/host/base/store.ts';

interface LinkedRow extends Row {
  readonly prev: number | null;
}

/** SQLite error codes that indicate corrupt data. */
const CORRUPT = /^SQLITE_(CORRUPT|TOOBIG|NOMEM)/;

const damaged = (stream: string, what: string) => new DamagedStream(stream, `stream ${stream} cannot be read: ${what}`);

export function sqliteStore(file: string, now: () => number = wallTime): Store {
  const db = openSqliteFile(file);
  const eraser = eraserOf(db);
  const head = db.prepare<[string], Required<Head>>('SELECT * FROM heads WHERE stream = ?');
  const setHead = db.prepare<[string, number, number, number, number]>(
    `INSERT INTO heads (stream, length, last, at, sum) VALUES (?, ?, ?, ?, ?)
     ON CONFLICT DO UPDATE SET length = excluded.length, last = excluded.last, at = excluded.at, sum = excluded.sum`,
  );
  const idle = db.prepare<[number], { stream: string }>('SELECT stream FROM heads WHERE at < ?');
  const row = db.prepare<[number], LinkedRow>('SELECT stream, after, prev, commands, lines, sum FROM log WHERE id = ?');
  const addRow = db.prepare<[string, number, number | null, string, string, number]>(
    'INSERT INTO log (stream, after, prev, commands, lines, sum) VALUES (?, ?, ?, ?, ?, ?)',
  );
  const names = db.prepare<[string], Name>('SELECT * FROM names WHERE stream = ?');
  const addName = db.prepare<[string, string, string, number]>('INSERT OR REPLACE INTO names VALUES (?, ?, ?, ?)');
  const setName = (stream: string, member: string, name: string) =>
    addName.run(stream, member, name, nameChecksum({ stream, member, name }));
  const forgetName = db.prepare<[string, string]>('DELETE FROM names WHERE stream = ? AND member = ?');

  const drop = db.prepare<[number, string]>('INSERT OR REPLACE INTO dropped VALUES (?, ?)');
  const dropHead = db.prepare<[string]>('DELETE FROM heads WHERE stream = ?');
  const dropNames = db.prepare<[string]>('DELETE FROM names WHERE stream = ?');

  /** A corrupt head counts as used just now, so that a corrupt date causes no deletion. */
  const usedAt = (found: Required<Head>): number => (isIntactHead(found) ? found.at : now());

  function append({ stream, after, lines, commands, quiet = false }: Append): Kept {
    const found = head.get(stream);
    if ((found?.length ?? 0) !== after) return 'stale';
    const added = { stream, after, commands: commands.join(' '), lines: lines.join('\n') };
    const { lastInsertRowid } = addRow.run(
      stream,
      after,
      found?.last ?? null,
      added.commands,
      added.lines,
      rowChecksum(added),
    );
    const [length, last, at] = [after + lines.length, Number(lastInsertRowid), quiet && found ? usedAt(found) : now()];
    setHead.run(stream, length, last, at, headChecksum({ stream, length, last, at }));
    return 'kept';
  }

  // Runs as an immediate transaction: no other write comes between reading and setting a head. Any error rolls
  // everything back.
  const commit = db.transaction((appends: readonly Append[]) =>
    appendInGroups(appends, (stream) => head.get(stream)?.length ?? 0, append),
  );

  /** Walks back from the end. Rows that do not join up are damaged. The position always falls, so it cannot loop. */
  function read(stream: string, after: number): readonly Stretch[] {
    const stretches: Stretch[] = [];
    const top = head.get(stream);
    if (top !== undefined && !isIntactHead(top)) throw damaged(stream, 'its head row is corrupt');
    const { length: end, last } = top ?? { length: 0, last: null };
    let before = end;
    const from = after < 0 ? Math.max(0, end + after) : after;
    for (let id = last; before > from;) {
      const found = id === null ? undefined : row.get(id);
      const lines = found === undefined ? [] : String(found.lines).split('\n');
      if (found?.stream !== stream || found.after + lines.length !== before || !isIntact(found)) {
        throw damaged(stream, `the chunk that ends after line ${before} is missing or corrupt`);
      }
      stretches.push({ after: found.after, lines, commands: found.commands === '' ? [] : found.commands.split(' ') });
      before = found.after;
      id = found.prev;
    }
    return stretches.reverse();
  }

  /** Removes the stream, even a damaged one, so that it can start again. Its rows are erased later, in batches. */
  const remove = db.transaction((stream: string) => {
    const found = head.get(stream);
    if (found !== undefined) drop.run(found.last, stream);
    dropHead.run(stream);
    dropNames.run(stream);
  });

  const setNames = db.transaction((stream: string, all: ReadonlyMap<string, string>) => {
    dropNames.run(stream);
    for (const [member, name] of all) setName(stream, member, name);
  });

  // better-sqlite3 is synchronous; what it throws becomes a rejection.
  const asPromise = <T>(work: () => T): Promise<T> =>
    new Promise((resolve) => {
      resolve(work());
    });

  /** Runs a write that leaves old data in the file, and schedules the erasure of that data. */
  const withErasure = (work: () => unknown): Promise<void> =>
    asPromise(() => {
      work();
      eraser.soon();
    });

  return {
    commit: (appends) =>
      asPromise(() => {
        checkAppends(appends);
        return commit.immediate(appends);
      }),
    read: (stream, after = 0) =>
      asPromise(() => {
        try {
          return read(stream, after);
        } catch (error) {
          const { code = '', message } = error as { readonly code?: string; readonly message: string };
          throw CORRUPT.test(code) ? damaged(stream, message) : error;
        }
      }),
    idleSince: (moment) => asPromise(() => idle.all(moment).map(({ stream }) => stream)),
    lengths: (streams) =>
      asPromise(
        () =>
          new Map(
            streams.flatMap((stream) => {
              const found = head.get(stream);
              return found === undefined ? [] : [[stream, found.length] as const];
            }),
          ),
      ),
    lastAt: (stream) =>
      asPromise(() => {
        const found = head.get(stream);
        return found === undefined ? null : usedAt(found);
      }),
    remove: (stream) => withErasure(() => remove.immediate(stream)),
    setName: (stream, member, name) => withErasure(() => setName(stream, member, name)),
    setNames: (stream, all) => withErasure(() => setNames.immediate(stream, all)),
    names: (stream) =>
      asPromise(
        () =>
          new Map(
            names
              .all(stream)
              .filter(isIntactName)
              .map(({ member, name }) => [member, name]),
          ),
      ),
    forgetName: (stream, member) => withErasure(() => forgetName.run(stream, member)),
    close: () =>
      asPromise(() => {
        eraser.stop();
        db.close();
      }),
  };
}
