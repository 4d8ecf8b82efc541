/**
 * Erases deleted data from the file: the rows, their space, and their copies in the write-ahead log. It works in small
 * steps, so that other calls are served in between.
 */
import type { DatabaseSync } from 'node:sqlite';
import { pragma, query, transaction } from './sqlite.ts';
import { LOCK_WAIT_MS } from './sqlite-file.ts';

export interface Eraser {
  /** Call this after a delete or a replace. The old data is fully erased within a minute. */
  readonly soon: () => void;
  readonly stop: () => void;
}

/** The delay before erasing. Data that is deleted during the delay is erased in the same pass. */
const DELAY_MS = 10_000;
const PAUSE_MS = 5;
/** The time for one scan step. Writing `ROWS` rows or `PAGES` pages takes about as long. */
const STEP_MS = 5;
const ROWS = 150;
const PAGES = 50;

export function eraserOf(db: DatabaseSync): Eraser {
  const dropped = query<{ id: number; stream: string }>(db, 'SELECT id, stream FROM dropped');
  const row = query<{ prev: number | null }>(db, 'SELECT prev FROM log WHERE id = ? AND stream = ?');
  const dropRow = db.prepare('DELETE FROM log WHERE id = ?');
  const dropEnd = db.prepare('DELETE FROM dropped WHERE id = ?');
  const dropLostEnds = db.prepare('DELETE FROM dropped WHERE id NOT IN (SELECT id FROM log)');
  const number = (name: string) => Number(pragma(db, name));

  /** Walks each deleted stream back from its end, until its beginning or a damaged link. */
  function* rowsToDrop(): Generator<number> {
    for (const { id: end, stream } of dropped.all()) {
      for (let id: number | null = end; id !== null;) {
        const found = row.get(id, stream);
        if (found === undefined) break;
        yield id;
        id = found.prev !== null && found.prev < id ? found.prev : null;
      }
    }
  }

  const dropRows = transaction(db, (ids: readonly number[]) => {
    for (const id of ids) {
      dropRow.run(id);
      dropEnd.run(id);
    }
  });

  /** Other calls are served at each `yield`. */
  function* sweep(): Generator<void> {
    // Streams that are deleted together have neighbouring rows, so rows are grouped by id range.
    const found = new Map<number, number[]>();
    let since = performance.now();
    for (const id of rowsToDrop()) {
      const block = Math.floor(id / ROWS);
      const near = found.get(block);
      if (near === undefined) found.set(block, [id]);
      else near.push(id);
      if (performance.now() - since < STEP_MS) continue;
      yield;
      since = performance.now();
    }
    // Deletes the oldest rows first, so that the remaining rows stay reachable from the end.
    let ids: number[] = [];
    for (const block of [...found.keys()].sort((a, b) => a - b)) {
      ids.push(...(found.get(block) ?? []));
      if (ids.length < ROWS) continue;
      dropRows(ids);
      ids = [];
      yield;
    }
    dropRows(ids);
    dropLostEnds.run();
    for (let free = number('freelist_count'), before = Infinity; free > 0 && free < before;) {
      db.exec(`PRAGMA incremental_vacuum(${PAGES})`);
      yield;
      before = free;
      free = number('freelist_count');
    }
    while (!emptyLog()) yield;
  }

  /** Truncates the write-ahead log. Returns false without waiting if a reader is using the file. */
  function emptyLog(): boolean {
    db.exec('PRAGMA busy_timeout = 0');
    const busy = number('wal_checkpoint(TRUNCATE)');
    db.exec(`PRAGMA busy_timeout = ${LOCK_WAIT_MS}`);
    return busy === 0;
  }

  let timer: ReturnType<typeof setTimeout> | undefined;
  let asked = false;

  function run(steps: Generator<void>, milliseconds: number): void {
    timer = setTimeout(() => {
      timer = undefined;
      try {
        if (steps.next().done !== true) run(steps, PAUSE_MS);
        else if (asked) soon();
      } catch {
        // The disk may be full, or the file locked. Starts again later.
        soon();
      }
    }, milliseconds);
    timer.unref();
  }

  function soon(): void {
    asked = timer !== undefined;
    if (!asked) run(sweep(), DELAY_MS);
  }

  // Erases the data that the previous server run left behind.
  soon();
  return {
    soon,
    stop: () => {
      clearTimeout(timer);
    },
  };
}
