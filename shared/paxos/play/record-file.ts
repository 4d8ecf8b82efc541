/** Reads a record that a user supplies. Unlike the server's own records, it may be of any size and shape. */
import type { FileText } from '../../files/text-file.ts';
import { readRecord, type ReadResult } from './record.ts';

/**
 * A parsed object takes dozens of bytes even if it is written as `{}`, so the size limit alone does not bound memory.
 * A real record of the largest size has fewer than half as many.
 */
const MOST_OBJECTS = 1_000_000;

export function readRecordFile(file: FileText): ReadResult {
  if (!file.ok) return file;
  if (!hasTooManyObjects(file.text)) return readRecord(file.text);
  return { ok: false, flaw: { line: 0, code: 'too-many-objects', params: { limit: MOST_OBJECTS } } };
}

function hasTooManyObjects(text: string): boolean {
  const opening = /[[{]/g;
  let count = 0;
  while (count <= MOST_OBJECTS && opening.test(text)) count += 1;
  return count > MOST_OBJECTS;
}
