/**
 * Recovers rows from the raw pages of a file that SQLite cannot read. Checksums distinguish rows from other data. File
 * format: https://sqlite.org/fileformat2.html, 1.3, 1.6, 2.1 and 4.1.
 */
import { closeSync, existsSync, fstatSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { isIntactRow, isIntactHead, isIntactName, type Head, type NameRow, type StreamRow } from './row-checksum.ts';

/** Page types. `log` and `dropped` are on table leaves, while the others are stored as indexes. */
const TABLE_LEAF = 0x0d;
const INDEX_LEAF = 0x0a;
const INDEX_INTERIOR = 0x02;
const INTEGER_BYTES = [0, 1, 2, 3, 4, 6, 8];
/** The most bytes in which a name's row gives its length, and the types and lengths of its columns. */
const HEADER_BYTES = 12;
/** Every release has used SQLite's default page size. It is not read from the header, which may be damaged. */
export const PAGE_SIZE = 4096;

type Page = (number: number) => Buffer;
type Values = readonly (string | number | null)[];

/** Whatever lies beyond the end of the file reads as zeros. */
function pageIn(handle: number, number: number): Buffer {
  const page = Buffer.alloc(PAGE_SIZE);
  readSync(handle, page, 0, PAGE_SIZE, (number - 1) * PAGE_SIZE);
  return page;
}

function headerOf(file: string): Buffer {
  const handle = openSync(file, 'r');
  try {
    return pageIn(handle, 1);
  } finally {
    closeSync(handle);
  }
}

export function isTruncated(file: string): boolean {
  return statSync(file).size < PAGE_SIZE * Math.max(1, headerOf(file).readUInt32BE(28));
}

/** SQLite refuses all writes if the header's write version is above 2, which only damage can cause. */
export function isMarkedReadOnly(file: string): boolean {
  return headerOf(file).readUInt8(18) > 2;
}

/** The committed pages in the write-ahead log that a killed server left behind. They supersede those in the file. */
function loggedPages(file: string): ReadonlyMap<number, Buffer> {
  const wal = existsSync(`${file}-wal`) ? readFileSync(`${file}-wal`) : Buffer.alloc(0);
  const committed = new Map<number, Buffer>();
  const pending = new Map<number, Buffer>();
  for (let at = 32; at + 24 + PAGE_SIZE <= wal.length; at += 24 + PAGE_SIZE) {
    // A frame with another salt is left over from before the last checkpoint.
    if (!wal.subarray(at + 8, at + 16).equals(wal.subarray(16, 24))) break;
    pending.set(wal.readUInt32BE(at), wal.subarray(at + 24, at + 24 + PAGE_SIZE));
    if (wal.readUInt32BE(at + 4) === 0) continue;
    for (const [number, page] of pending) committed.set(number, page);
    pending.clear();
  }
  return committed;
}

function* scan<Found>(file: string, find: (page: Buffer, pageAt: Page) => Iterable<Found>): Generator<Found> {
  const handle = openSync(file, 'r');
  try {
    const logged = loggedPages(file);
    const pageAt: Page = (number) => logged.get(number) ?? pageIn(handle, number);
    const pages = Math.ceil(fstatSync(handle).size / PAGE_SIZE);
    // Skips the first page, which holds the names of the tables.
    for (let number = 2; number <= pages; number += 1) yield* find(pageAt(number), pageAt);
    for (const [number, page] of logged) if (number > Math.max(1, pages)) yield* find(page, pageAt);
  } finally {
    closeSync(handle);
  }
}

export const rowsInPages = (file: string): Generator<StreamRow> => scan(file, rowsOn);

interface Keys {
  readonly heads: Head[];
  readonly names: NameRow[];
  readonly dropped: Set<string>;
  /** The names that could be read only after flipping a bit in the bytes that say where their columns are. */
  readonly realigned: NameRow[];
}

/** The rows of the small tables, which are told apart by the types of their columns. */
export function keysInPages(file: string): Keys {
  const found: Keys = { heads: [], names: [], dropped: new Set(), realigned: [] };
  for (const { values, variants } of scan(file, cellsOn)) {
    // A repair makes every stream due again, so it needs no row of `reviews`.
    if (shapeOf(values) === 'sn') continue;
    const head = headIn(values);
    const name = nameIn(values);
    if (shapeOf(values) === '-s') found.dropped.add(String(values[1]));
    else if (head !== null) found.heads.push(head);
    else if (name !== null && shapeOf(values) === 'sssn') found.names.push(name);
    else {
      // A row that seems to have no checksum is an old one, unless a flipped bit has hidden it.
      const realigned = checkedNameAmong(variants);
      if (realigned !== null) found.realigned.push(realigned);
      else if (name !== null) found.names.push(name);
    }
  }
  return found;
}

function checkedNameAmong(variants: Iterable<Values>): NameRow | null {
  for (const values of variants) if (shapeOf(values) === 'sssn' && nameIn(values) !== null) return nameIn(values);
  return null;
}

function shapeOf(values: Values): string {
  // Reject text with NULs. The missing part of a page reads as zeros, and an old row has no checksum to reveal that.
  if (values.some((value) => typeof value === 'string' && value.includes('\0'))) return '';
  return values.map((value) => (value === null ? '-' : typeof value === 'string' ? 's' : 'n')).join('');
}

function headIn(values: Values): Head | null {
  if (!/^snnn[n-]?$/.test(shapeOf(values))) return null;
  const [stream, length, last, at, sum = null] = values as [string, number, number, number, number?];
  return at > 0 && isIntactHead({ stream, length, last, at, sum }) ? { stream, length, last, at } : null;
}

function nameIn(values: Values): NameRow | null {
  if (!/^sss[n-]?$/.test(shapeOf(values))) return null;
  const [stream, member, name, sum = null] = values as [string, string, string, number?];
  return isIntactName({ stream, member, name, sum }) ? { stream, member, name } : null;
}

/** Trusts the page's row count, because a stale offset beyond it could bring back a deleted name. */
function* cellsOn(page: Buffer, pageAt: Page): Generator<{ values: Values; variants: Iterable<Values> }> {
  const [type = 0] = page;
  if (![TABLE_LEAF, INDEX_LEAF, INDEX_INTERIOR].includes(type)) return;
  // An interior page has a pointer to a child in its header, and another one before each row.
  const child = type === INDEX_INTERIOR ? 4 : 0;
  const end = Math.min(page.length, 8 + child + 2 * page.readUInt16BE(3));
  for (let at = 8 + child; at < end; at += 2) {
    const read = (from: Buffer): Values => valuesAt(from, from.readUInt16BE(at) + child, type === TABLE_LEAF, pageAt);
    const header = Array.from({ length: HEADER_BYTES }, (_, i) => page.readUInt16BE(at) + child + i);
    yield {
      values: read(page),
      variants: type === TABLE_LEAF ? [] : withEachFlip(page, [at, at + 1, ...header], read),
    };
  }
}

function* withEachFlip(page: Buffer, offsets: readonly number[], read: (page: Buffer) => Values): Generator<Values> {
  for (const at of offsets.filter((offset) => offset < page.length)) {
    for (let bit = 1; bit < 256; bit *= 2) {
      const flipped = Buffer.from(page);
      flipped.writeUInt8(page.readUInt8(at) ^ bit, at);
      yield read(flipped);
    }
  }
}

/** The list of row offsets ends where the first row begins. The page's own row count is not trusted. */
function* rowsOn(page: Buffer, pageAt: Page): Generator<StreamRow> {
  let first = page.length;
  for (let at = 8; at + 2 <= first; at += 2) {
    const start = page.readUInt16BE(at);
    if (start <= at || start >= page.length) continue;
    const row = rowFrom(page, start, pageAt);
    if (row === null || !isIntactRow(row) || (row.sum === null && page[0] !== TABLE_LEAF)) continue;
    first = Math.min(first, start);
    yield row;
  }
}

function rowFrom(page: Buffer, start: number, pageAt: Page): StreamRow | null {
  const [, stream, after, , commands, lines, sum = null] = valuesAt(page, start, true, pageAt);
  if (typeof stream !== 'string' || typeof commands !== 'string' || typeof lines !== 'string') return null;
  if (typeof after !== 'number' || typeof sum === 'string') return null;
  return { stream, after, commands, lines, sum };
}

/** Empty if no row begins here. */
function valuesAt(page: Buffer, start: number, isTable: boolean, pageAt: Page): Values {
  try {
    const [length, afterLength] = varint(page, start);
    // Only a row of a table has an id before its payload.
    const body = isTable ? varint(page, afterLength)[1] : afterLength;
    return valuesIn(payload(page, body, length, isTable, pageAt));
  } catch (error) {
    // The read went outside the page.
    if (error instanceof RangeError) return [];
    throw error;
  }
}

function payload(page: Buffer, start: number, length: number, isTable: boolean, pageAt: Page): Buffer {
  const size = page.length;
  const share = (parts: number) => Math.floor(((size - 12) * parts) / 255) - 23;
  const most = isTable ? size - 35 : share(64);
  const least = share(32);
  const fitting = least + ((length - least) % (size - 4));
  const here = length <= most ? length : fitting <= most ? fitting : least;
  const parts = [page.subarray(start, start + here)];
  let next = here < length ? page.readUInt32BE(start + here) : 0;
  const seen = new Set([0]);
  for (let left = length - here; left > 0; left -= size - 4) {
    if (seen.has(next)) throw new RangeError('it ends too early or loops');
    seen.add(next);
    const more = pageAt(next);
    parts.push(more.subarray(4, 4 + Math.min(left, size - 4)));
    next = more.readUInt32BE();
  }
  return Buffer.concat(parts);
}

function valuesIn(record: Buffer): Values {
  const [end, first] = varint(record, 0);
  const values: (string | number | null)[] = [];
  let body = end;
  for (let at = first; at < end;) {
    const [type, next] = varint(record, at);
    at = next;
    const bytes = type >= 12 ? Math.floor((type - 12) / 2) : (INTEGER_BYTES[type] ?? 0);
    if (body + bytes > record.length) throw new RangeError('it ends too early');
    if (type >= 12) values.push(record.toString('utf8', body, body + bytes));
    else if (type === 8 || type === 9) values.push(type - 8);
    else
      values.push(
        bytes === 0 ? null : bytes === 8 ? Number(record.readBigInt64BE(body)) : record.readIntBE(body, bytes),
      );
    body += bytes;
  }
  return values;
}

/** Returns the value and the offset after it. */
function varint(bytes: Buffer, start: number): readonly [number, number] {
  let value = 0;
  for (let at = start; ; at += 1) {
    const byte = bytes.readUInt8(at);
    value = value * 128 + (byte & 0x7f);
    if (byte < 0x80) return [value, at + 1];
    if (at - start > 6) throw new RangeError('no number here is so large');
  }
}
