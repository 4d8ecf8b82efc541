/**
 * Recovers rows of `log` from the raw pages of a file with a broken B-tree. The checksum distinguishes rows from other
 * data. File format: https://sqlite.org/fileformat2.html, 1.6 and 2.1.
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { isSound, type Row } from './row-checksum.ts';

/** The page type of a table leaf, which holds rows. */
const TABLE_LEAF = 0x0d;
const INTEGER_BYTES = [0, 1, 2, 3, 4, 6, 8];

type Page = (number: number) => Buffer;

export function* rowsInPages(file: string): Generator<Row> {
  const handle = openSync(file, 'r');
  try {
    const bytes = (length: number, at: number): Buffer => {
      const found = Buffer.alloc(length);
      readSync(handle, found, 0, length, at);
      return found;
    };
    const said = bytes(2, 16).readUInt16BE();
    const size = said === 1 ? 65_536 : said;
    const page: Page = (number) => bytes(size, (number - 1) * size);
    const pages = Math.floor(fstatSync(handle).size / size);
    // Skips the first page, which holds the names of the tables.
    for (let number = 2; number <= pages; number += 1) yield* rowsOn(page(number), page);
  } finally {
    closeSync(handle);
  }
}

/** The list of row offsets ends where the first row begins. The page's own row count is not trusted. */
function* rowsOn(page: Buffer, pageAt: Page): Generator<Row> {
  let first = page.length;
  for (let at = 8; at + 2 <= first; at += 2) {
    const start = page.readUInt16BE(at);
    if (start <= at || start >= page.length) continue;
    const row = rowFrom(page, start, pageAt);
    if (row === null || !isSound(row) || (row.sum === null && page[0] !== TABLE_LEAF)) continue;
    first = Math.min(first, start);
    yield row;
  }
}

function rowFrom(page: Buffer, start: number, pageAt: Page): Row | null {
  try {
    const [length, afterLength] = varint(page, start);
    const [, body] = varint(page, afterLength);
    const values = valuesIn(payload(page, body, length, pageAt));
    const [, stream, after, , commands, lines, sum = null] = values;
    if (typeof stream !== 'string' || typeof commands !== 'string' || typeof lines !== 'string') return null;
    if (typeof after !== 'number' || typeof sum === 'string') return null;
    return { stream, after, commands, lines, sum };
  } catch (error) {
    // The read went outside the page, so no row begins here.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** Reads a row's payload, including the part on overflow pages. */
function payload(page: Buffer, start: number, length: number, pageAt: Page): Buffer {
  const size = page.length;
  const [most, least] = [size - 35, Math.floor(((size - 12) * 32) / 255) - 23];
  const fitting = least + ((length - least) % (size - 4));
  const here = length <= most ? length : fitting <= most ? fitting : least;
  const parts = [page.subarray(start, start + here)];
  let next = here < length ? page.readUInt32BE(start + here) : 0;
  for (let left = length - here; left > 0; left -= size - 4) {
    if (next === 0) throw new RangeError('it ends too early');
    const more = pageAt(next);
    parts.push(more.subarray(4, 4 + Math.min(left, size - 4)));
    next = more.readUInt32BE();
  }
  return Buffer.concat(parts);
}

function valuesIn(record: Buffer): readonly (string | number | null)[] {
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
