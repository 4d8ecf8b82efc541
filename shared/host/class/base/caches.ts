/**
 * Stores values that can be computed from a class's log again.
 * A cache is the name rows of an empty stream, which every store can replace atomically.
 */
import type { Store } from '../../base/store.ts';
import { packToLines, unpackFromLines } from './packed-text.ts';

/** Characters in one stored row. SQLite reads a whole row of names to compare its key, so a huge row slows every search. */
const ROW = 16 * 1024;
const SURROGATE = /[\ud800-\udfff]/g;

/** The first row of a cache: the length of the log when it was written, and the size of each of its lines in characters. */
interface Head {
  readonly version: string;
  readonly length: number;
  readonly sizes: readonly number[];
}

/** Resolves to the cache's size in characters. */
export async function writeCache(
  store: Store,
  stream: string,
  version: string,
  value: { readonly length: number },
): Promise<number> {
  // A row must not end in the middle of a character.
  const lines = packToLines(value).map((line) =>
    line.replaceAll(SURROGATE, (half) => `\\u${half.charCodeAt(0).toString(16)}`),
  );
  const head: Head = { version, length: value.length, sizes: lines.map(({ length }) => length) };
  const rows = new Map([['head', JSON.stringify(head)]]);
  for (const [i, line] of lines.entries()) {
    for (let at = 0; at < line.length; at += ROW) rows.set(keyOf(head, i, at), line.slice(at, at + ROW));
  }
  await store.setNames(stream, rows);
  return bulkOf(head);
}

/** Null unless the cache is complete, and of this version. A store leaves out a row whose checksum is wrong. */
export async function readCache<Value>(
  store: Store,
  stream: string,
  version: string,
): Promise<{ value: Value; bulk: number } | null> {
  try {
    const rows = await store.names(stream);
    const head = JSON.parse(rows.get('head') ?? 'null') as Head | null;
    if (head?.version !== version) return null;
    const lines = head.sizes.map((size, i) => {
      // Unlike `join`, this copies nothing until the line is parsed.
      let line = '';
      for (let at = 0; at < size; at += ROW) line += rows.get(keyOf(head, i, at)) ?? '';
      return line;
    });
    const isWhole = lines.every(({ length }, i) => length === head.sizes[i]);
    return isWhole ? { value: unpackFromLines(lines) as Value, bulk: bulkOf(head) } : null;
  } catch {
    return null;
  }
}

/** A row's key includes the log's length at the time of writing, because a repair may recover rows of two different writes. */
function keyOf({ length }: Head, line: number, at: number): string {
  return `${length}/${line}/${at}`;
}

function bulkOf({ sizes }: Head): number {
  return sizes.reduce((sum, size) => sum + size, 0);
}
