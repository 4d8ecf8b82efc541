/** Reads and judges a record of any protocol (SPEC.md, "The judge"). */
import type { FileText } from '../files/text-file.ts';
import type { RecordError } from '../game/record-error.ts';
import { readRecord as readWith, type ReadResult } from '../game/record.ts';
import type { Verdict } from '../game/verdict.ts';
import { protocolIdOf, type Named } from '../game/protocol-id.ts';
import { hasProtocol, isKnown, loadProtocol, protocolOf } from '../protocols.ts';

/** What was judged: a record that has not ended is judged as far as it goes. */
export interface Extent {
  readonly armies: number;
  readonly events: number;
  readonly ended: boolean;
}

export type Judged =
  | { readonly ok: true; readonly verdict: Verdict; readonly extent: Extent }
  | { readonly ok: false; readonly flaw: RecordError };

/** The second format is only for protocols other than the default, so a record can be written in just one way. */
function namedBy(protocol: string | undefined): Named | null {
  if (protocol === undefined) return {};
  return isKnown({ protocol }) && protocol !== protocolIdOf({}) ? { protocol } : null;
}

/** The record's protocol must have been loaded. */
export function readRecord(text: string): ReadResult {
  return readWith(text, (protocol) => {
    const named = namedBy(protocol);
    return named && protocolOf(named).record;
  });
}

/** The protocol that a record's header names. Null if the text is no record of a known protocol. */
export function protocolIn(text: string): Named | null {
  let named: Named | null = null;
  // Without a format, the reader stops after the header.
  readWith(text, (protocol) => {
    named = namedBy(protocol);
    return null;
  });
  return named;
}

/** Loads the record's protocol, and then reads it. */
export async function openRecord(text: string): Promise<ReadResult> {
  const read = readWith(text, (protocol) => {
    const named = namedBy(protocol);
    return named !== null && hasProtocol(named) ? protocolOf(named).record : null;
  });
  const missing = read.ok || read.flaw.code !== 'unknown-format' ? null : protocolIn(text);
  if (missing === null) return read;
  await loadProtocol(missing);
  return readRecord(text);
}

/**
 * A parsed object takes dozens of bytes even if it is written as `{}`, so the size limit alone does not bound memory.
 * A real record of the largest size has fewer than half as many.
 */
const MOST_OBJECTS = 1_000_000;

/** A file that a user supplies may be of any size and shape, unlike the server's own records. */
export async function openRecordFile(file: FileText): Promise<ReadResult> {
  if (!file.ok) return file;
  if (!hasTooManyObjects(file.text)) return openRecord(file.text);
  return { ok: false, flaw: { line: 0, code: 'too-many-objects', params: { limit: MOST_OBJECTS } } };
}

function hasTooManyObjects(text: string): boolean {
  const opening = /[[{]/g;
  let count = 0;
  while (count <= MOST_OBJECTS && opening.test(text)) count += 1;
  return count > MOST_OBJECTS;
}

/** Judges what was read, or passes on why it is not a record. */
export function judge(read: ReadResult): Judged {
  if (!read.ok) return read;
  const { header, events } = read.record;
  const extent = { armies: header.armies, events: events.length, ended: events.at(-1)?.type === 'ended' };
  return { ok: true, verdict: protocolOf(header).judge(read.record), extent };
}
