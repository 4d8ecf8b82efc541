/**
 * Takes out of the file what was deleted: the rows, their space, and what the write-ahead log still says of them. It does
 * so in small steps, and everyone else is served in between.
 */
import type Database from 'better-sqlite3';
import { WAITING_MS } from './sqlite-file.ts';

export interface Eraser {
  /** Something was deleted or replaced: within a minute no byte of it is left. */
  readonly soon: () => void;
  readonly stop: () => void;
}

/** What is deleted meanwhile goes with it. */
const DELAY_MS = 10_000;
const PAUSE_MS = 5;
/** For looking; to write so many takes about as long. */
const STEP_MS = 5;
const ROWS = 150;
const PAGES = 50;

export function eraserOf(db: Database.Database): Eraser {
  const dropped = db.prepare<[], { id: number; stream: string }>('SELECT id, stream FROM dropped');
  const row = db.prepare<[number, string], { prev: number | null }>('SELECT prev FROM log WHERE id = ? AND stream = ?');
  const dropRow = db.prepare<[number]>('DELETE FROM log WHERE id = ?');
  const dropEnd = db.prepare<[number]>('DELETE FROM dropped WHERE id = ?');
  const dropLostEnds = db.prepare<[]>('DELETE FROM dropped WHERE id NOT IN (SELECT id FROM log)');
  const number = (pragma: string) => Number(db.pragma(pragma, { simple: true }));

  /** From the end of each deleted stream to its beginning, or to where damage ends the way back. */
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

  const dropRows = db.transaction((ids: readonly number[]) => {
    for (const id of ids) {
      dropRow.run(id);
      dropEnd.run(id);
    }
  });

  /** Others are served at each `yield`. */
  function* sweep(): Generator<void> {
    // Streams that are deleted together lay side by side, so neighbours go together.
    const found = new Map<number, number[]>();
    let since = performance.now();
    for (const id of rowsToDrop()) {
      const place = Math.floor(id / ROWS);
      const near = found.get(place);
      if (near === undefined) found.set(place, [id]);
      else near.push(id);
      if (performance.now() - since < STEP_MS) continue;
      yield;
      since = performance.now();
    }
    // The oldest go first: the way back to the others stays.
    let ids: number[] = [];
    for (const place of [...found.keys()].sort((a, b) => a - b)) {
      ids.push(...(found.get(place) ?? []));
      if (ids.length < ROWS) continue;
      dropRows.immediate(ids);
      ids = [];
      yield;
    }
    dropRows.immediate(ids);
    dropLostEnds.run();
    for (let free = number('freelist_count'), before = Infinity; free > 0 && free < before;) {
      db.exec(`PRAGMA incremental_vacuum(${PAGES})`);
      yield;
      [before, free] = [free, number('freelist_count')];
    }
    while (!emptyLog()) yield;
  }

  /** False where somebody reads the file just now. It does not wait for them. */
  function emptyLog(): boolean {
    db.pragma('busy_timeout = 0');
    const busy = number('wal_checkpoint(TRUNCATE)');
    db.pragma(`busy_timeout = ${WAITING_MS}`);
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
        // A disk that is full, or a file that somebody holds: it begins anew.
        soon();
      }
    }, milliseconds);
    timer.unref();
  }

  function soon(): void {
    asked = timer !== undefined;
    if (!asked) run(sweep(), DELAY_MS);
  }

  // What a server did not come to before it ended.
  soon();
  return {
    soon,
    stop: () => {
      clearTimeout(timer);
    },
  };
}
