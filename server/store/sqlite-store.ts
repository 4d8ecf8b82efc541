/** Stores streams in one SQLite file. Every commit is durable. `sqlite-file.ts` explains the layout. */
import { wallTime } from '../system/system-clock.ts';
import {
  isIntactRow,
  isIntactHead,
  isIntactName,
  rowChecksum,
  headChecksum,
  type Head,
  type StreamRow,
} from './row-checksum.ts';
import { isClassLog, isKey } from '#shared/host/base/stream-names.ts';
import { correctedKey, type OnDamage } from './correct-row.ts';
import { errorCode, query, transaction } from './sqlite.ts';
import { namesTable } from './sqlite-names.ts';
import { openSqliteFile } from './sqlite-file.ts';
import { eraserOf } from './sqlite-erase-deleted.ts';
import {
  checkAppends,
  appendInGroups,
  DamagedStream,
  type Append,
  type AppendResult,
  type ServerStore,
  type StoredChunk,
} from '#shared/host/base/store.ts';

interface LinkedRow extends StreamRow {
  readonly prev: number | null;
}

const CORRUPT = /^SQLITE_(CORRUPT|TOOBIG|NOMEM)/;

const damaged = (stream: string, what: string) => new DamagedStream(stream, `stream ${stream} cannot be read: ${what}`);

export function sqliteStore(
  file: string,
  now: () => number = wallTime,
  onDamage: OnDamage = () => undefined,
): Required<Omit<ServerStore, 'diskUse' | 'heartbeat'>> {
  const db = openSqliteFile(file);
  const eraser = eraserOf(db);
  const names = namesTable(db, (stream, outcome) => {
    eraser.soon();
    onDamage(stream, outcome);
  });
  const head = query<Required<Head>>(db, 'SELECT * FROM heads WHERE stream = ?');
  const lastRow = query<StreamRow & { id: number; bytes: Buffer }>(
    db,
    'SELECT *, CAST(lines AS BLOB) AS bytes FROM log WHERE stream = ? ORDER BY id DESC LIMIT 1',
  );
  const setHead = db.prepare(
    `INSERT INTO heads (stream, length, last, at, sum) VALUES (?, ?, ?, ?, ?)
     ON CONFLICT DO UPDATE SET length = excluded.length, last = excluded.last, at = excluded.at, sum = excluded.sum`,
  );
  const idle = query<{ stream: string }>(db, 'SELECT stream FROM heads WHERE at < ?');
  const row = query<LinkedRow>(db, 'SELECT stream, after, prev, commands, lines, sum FROM log WHERE id = ?');
  const addRow = db.prepare('INSERT INTO log (stream, after, prev, commands, lines, sum) VALUES (?, ?, ?, ?, ?, ?)');

  const drop = db.prepare('INSERT OR REPLACE INTO dropped VALUES (?, ?)');
  const dropHead = db.prepare('DELETE FROM heads WHERE stream = ?');

  const due = query<{ stream: string }>(db, 'SELECT stream FROM reviews WHERE due <= ?');
  const setReview = db.prepare(
    'INSERT INTO reviews VALUES (?, ?) ON CONFLICT DO UPDATE SET due = excluded.due WHERE due <> excluded.due',
  );
  const dropReview = db.prepare('DELETE FROM reviews WHERE stream = ?');

  /** A corrupt head is rebuilt from the stream's last row. It counts as used just now, so a corrupt date deletes nothing. */
  function headOf(stream: string): Required<Head> | undefined {
    const found = head.get(stream);
    if (found === undefined || isIntactHead(found)) return found;
    const end = lastRow.get(stream);
    if (end === undefined || !isIntactRow(end)) return { ...found, at: now() };
    const rebuilt = { stream, length: end.after + String(end.lines).split('\n').length, last: end.id, at: now() };
    setHead.run(stream, rebuilt.length, rebuilt.last, rebuilt.at, headChecksum(rebuilt));
    onDamage(stream, 'corrected');
    return { ...rebuilt, sum: headChecksum(rebuilt) };
  }

  function append({ stream, after, lines, commands, quiet = false }: Append): AppendResult {
    const found = headOf(stream);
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
    const length = after + lines.length;
    const last = Number(lastInsertRowid);
    const at = quiet && found ? found.at : now();
    setHead.run(stream, length, last, at, headChecksum({ stream, length, last, at }));
    if (after === 0 || isClassLog(stream)) setReview.run(stream, 0);
    return 'kept';
  }

  const commit = transaction(db, (appends: readonly Append[]) =>
    appendInGroups(appends, (stream) => headOf(stream)?.length ?? 0, append),
  );

  /** Walks back from the end. Rows that do not join up are damaged. The position always falls, so it cannot loop. */
  function read(stream: string, after: number): readonly StoredChunk[] {
    const stretches: StoredChunk[] = [];
    const top = headOf(stream);
    if (top !== undefined && !isIntactHead(top)) throw damaged(stream, 'its head row is corrupt');
    const { length: end, last } = top ?? { length: 0, last: null };
    let before = end;
    const from = after < 0 ? Math.max(0, end + after) : after;
    for (let id = last; before > from;) {
      const found = id === null ? undefined : row.get(id);
      const lines = found === undefined ? [] : String(found.lines).split('\n');
      if (found?.stream !== stream || found.after + lines.length !== before || !isIntactRow(found)) {
        throw damaged(stream, `the chunk that ends after line ${before} is missing or corrupt`);
      }
      stretches.push({ after: found.after, lines, commands: found.commands === '' ? [] : found.commands.split(' ') });
      before = found.after;
      id = found.prev;
    }
    return stretches.reverse();
  }

  function readKey(stream: string): readonly StoredChunk[] {
    const found = lastRow.get(stream);
    const line = found === undefined ? null : correctedKey(stream, found.bytes, Number(found.sum));
    if (line === null) throw damaged(stream, 'the key is corrupt');
    onDamage(stream, 'corrected');
    return [{ after: 0, lines: [line], commands: [] }];
  }

  /** Removes the stream, even a damaged one, so that it can start again. Its rows are erased later, in batches. */
  const remove = transaction(db, (stream: string) => {
    const found = headOf(stream);
    if (found !== undefined) drop.run(found.last, stream);
    dropHead.run(stream);
    dropReview.run(stream);
    names.clear(stream);
  });

  const setDue = transaction(db, (streams: readonly string[], moment: number) => {
    for (const stream of streams) {
      if (moment === Infinity) dropReview.run(stream);
      else setReview.run(stream, Math.ceil(moment));
    }
  });

  const setNames = transaction(db, (stream: string, all: ReadonlyMap<string, string>) => {
    names.clear(stream);
    for (const [member, name] of all) names.set(stream, member, name);
  });

  const namesIn = (stream: string, intact: boolean): ReadonlyMap<string, string> =>
    new Map(names.rowsOf(stream).flatMap((one) => (isIntactName(one) === intact ? [[one.member, one.name]] : [])));

  /** Runs a write that leaves old data in the file, and schedules the erasure of that data. */
  const withErasure = (work: () => unknown): Promise<void> =>
    Promise.try(() => {
      work();
      eraser.soon();
    });

  return {
    commit: (appends) =>
      Promise.try(() => {
        checkAppends(appends);
        return commit(appends);
      }),
    read: (stream, after = 0) =>
      Promise.try(() => {
        try {
          return read(stream, after);
        } catch (error) {
          if (error instanceof DamagedStream && isKey(stream)) return readKey(stream);
          throw CORRUPT.test(errorCode(error) ?? '') ? damaged(stream, (error as Error).message) : error;
        }
      }),
    idleSince: (moment) => Promise.try(() => idle.all(moment).map(({ stream }) => stream)),
    dueBy: (moment) => Promise.try(() => due.all(moment).map(({ stream }) => stream)),
    setDue: (streams, moment) => Promise.try(() => setDue(streams, moment)),
    lengths: (streams) =>
      Promise.try(
        () =>
          new Map(
            streams.flatMap((stream) => {
              const found = headOf(stream);
              return found === undefined ? [] : [[stream, found.length] as const];
            }),
          ),
      ),
    lastAt: (stream) => Promise.try(() => headOf(stream)?.at ?? null),
    remove: (stream) => withErasure(() => remove(stream)),
    setName: (stream, member, name) => withErasure(() => names.set(stream, member, name)),
    setNames: (stream, all) => withErasure(() => setNames(stream, all)),
    names: (stream) => Promise.try(() => namesIn(stream, true)),
    damagedNames: (stream) => Promise.try(() => namesIn(stream, false)),
    forgetName: (stream, member) => withErasure(() => names.forget(stream, member)),
    scrub: () => Promise.try(names.scrub),
    close: () =>
      Promise.try(() => {
        if (!db.isOpen) return;
        eraser.stop();
        try {
          names.saveScrub();
        } catch {
          // The disk may be full. The next scrub then only repeats some rows.
        }
        db.close();
      }),
  };
}
