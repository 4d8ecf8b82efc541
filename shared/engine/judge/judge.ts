/** Reads and judges a record of any protocol (SPEC.md, "The judge"). */
import { wrongKindFault } from '../../files/file-kind.ts';
import { DEEPEST_JSON, type FileText } from '../../files/text-file.ts';
import type { Outlined } from '../game/outline.ts';
import type { RecordError } from '../game/record-error.ts';
import { parseRecord, type FormatOf, type ReadResult } from '../game/record.ts';
import type { Verdict } from '../game/verdict.ts';
import { protocolIdOf, findProtocol, protocolIn } from '../game/protocol-id.ts';
import type { Protocol } from '../game/protocol.ts';

/** How much of a game was judged. An unfinished record is judged as far as it goes. */
export interface JudgedExtent {
  readonly armies: number;
  readonly events: number;
  readonly ended: boolean;
}

export type JudgeResult =
  | { readonly ok: true; readonly verdict: Verdict; readonly extent: JudgedExtent }
  | { readonly ok: false; readonly flaw: RecordError };

/** The second format is only for protocols other than the default, so a record can be written in just one way. */
function namedIn<P extends Outlined[number]>(protocols: readonly P[], protocol: string | undefined): P | undefined {
  return protocol === protocolIdOf({})
    ? undefined
    : findProtocol(protocols, protocol === undefined ? {} : { protocol });
}

/** A record of a protocol that isn't in the list has an unknown format. */
export function readRecord(protocols: readonly Protocol[], text: string): ReadResult {
  return parseRecord(text, formatsOf(protocols));
}

export function formatsOf(protocols: readonly Protocol[]): FormatOf {
  return (protocol) => namedIn(protocols, protocol)?.record ?? null;
}

/** The protocol that a record's header names, for a caller that has to load it before it can read the rest. */
export function protocolOfRecord<P extends Outlined[number]>(protocols: readonly P[], text: string): P | undefined {
  let found: P | undefined;
  // Without a format, the reader stops after the header.
  parseRecord(text, (protocol) => {
    found = namedIn(protocols, protocol);
    return null;
  });
  return found;
}

/**
 * The most objects in a record file. Even `{}` takes dozens of bytes once parsed, so the size limit alone does not bound
 * memory. A real record of the largest size has fewer than half as many.
 */
const MAX_OBJECTS = 1_000_000;

/** Reads a user's file with extra checks. Unlike the server's own records, it may have any size and shape. */
export function readRecordFile(protocols: readonly Protocol[], file: FileText): ReadResult {
  if (!file.ok) return file;
  const read: ReadResult = hasTooManyObjects(file.text)
    ? { ok: false, flaw: { line: 0, code: 'too-many-objects', params: { limit: MAX_OBJECTS } } }
    : readRecord(protocols, file.text);
  if (!read.ok)
    return read.flaw.line > 1 ? read : { ok: false, flaw: wrongKindFault(file.text, ['record']) ?? read.flaw };
  // Unknown fields are kept, so a replay that is downloaded or shared would have to write them.
  const deep = [read.record.header, ...read.record.events].findIndex((line) => nestsDeeper(line, DEEPEST_JSON));
  return deep === -1
    ? read
    : { ok: false, flaw: { line: deep + 1, code: 'too-deep', params: { limit: DEEPEST_JSON } } };
}

function nestsDeeper(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((member) => nestsDeeper(member, levels - 1));
}

function hasTooManyObjects(text: string): boolean {
  const opening = /[[{]/g;
  let count = 0;
  while (count <= MAX_OBJECTS && opening.test(text)) count += 1;
  return count > MAX_OBJECTS;
}

export function judge(protocols: readonly Protocol[], read: ReadResult): JudgeResult {
  if (!read.ok) return read;
  const { header, events } = read.record;
  const extent = { armies: header.armies, events: events.length, ended: events.at(-1)?.type === 'ended' };
  return { ok: true, verdict: protocolIn(protocols, header).judge(read.record), extent };
}

export const judgeText = (protocols: readonly Protocol[], text: string): JudgeResult =>
  judge(protocols, readRecord(protocols, text));
