/** A game's record, as JSON Lines (SPEC.md, "The record"). The reader never throws, and names an invalid line. */
import { PROTOCOL_RECORD_FORMAT, RECORD_FORMAT, type BaseHeader } from './header.ts';
import { addToLog, newMessageLog } from './message-log.ts';
import type { RecordError } from './record-error.ts';
import type { RecordFormat } from './record-format.ts';
import { faultIn, STAMP, isObject, type FieldFault, type JsonObject, type RecordSeats } from './record-validation.ts';

/** Any line after the header: a protocol event, or an event of another type. */
export interface RecordEvent {
  readonly seq: number;
  readonly at: number;
  readonly type: string;
}

export interface SessionRecord<H = BaseHeader> {
  readonly header: H;
  readonly events: readonly RecordEvent[];
}

export type ReadResult<H = BaseHeader> =
  | { readonly ok: true; readonly record: SessionRecord<H> }
  | { readonly ok: false; readonly flaw: RecordError };

/** The maximum line length, in characters. Normal lines are far shorter. Longer lines are rejected without parsing. */
export const MAX_LINE = 1 << 20;

const NO_TABLE: RecordSeats = { armies: 0, seats: [] };

/** Maps the header's `protocol` (undefined in the first format) to its record format. Null for an unknown protocol. */
export type FormatOf = (protocol: string | undefined) => RecordFormat | null;

export function parseRecord(text: string, formatOf: FormatOf): ReadResult {
  const reading = readByLine(text, formatOf);
  for (;;) {
    const step = reading.next();
    if (step.done) return step.value;
  }
}

/** Yields each event's line before reading it, so that a server can do other work in between. */
export function* readByLine(text: string, formatOf: FormatOf): Generator<string, ReadResult> {
  const lines = linesOf(text.replace(/^\uFEFF/, '').trimEnd());
  const top = lines.next();
  if (top.done) return refuse(1, { code: 'empty-file', params: {} });

  yield top.value;
  // One scan of the text for `__proto__`, which may be written with escapes, avoids checking every line for it.
  const doubtful = /__proto__|\\u00[567]/.test(text);
  const first = readLine(top.value, doubtful);
  if ('code' in first) return refuse(1, first);
  const format = formatIn(first.object, formatOf);
  if ('code' in format) return refuse(1, format);
  const header = { ...format.defaults, ...first.object } as BaseHeader & { protocol?: string };
  // The first format has no `protocol` field, so there it is ignored like any other unknown field.
  if (header.format === RECORD_FORMAT) delete header.protocol;
  const wrong = faultIn(header, format.header, NO_TABLE);
  if (wrong) return refuse(1, wrong);

  const messages = newMessageLog(header.armies);
  const events: RecordEvent[] = [];
  for (const written of lines) {
    yield written;
    const i = events.length + 1;
    const line = readLine(written, doubtful);
    if ('code' in line) return refuse(i + 1, line);
    const event = line.object as RecordEvent & JsonObject;
    const fault =
      faultIn(event, STAMP, NO_TABLE) ??
      outOfOrder(event, events.at(-1)) ??
      format.faultInEvent(messages, event) ??
      format.misfit(header, event);
    if (fault) return refuse(i + 1, fault);
    if (format.knows(event)) addToLog(messages, event);
    events.push(event);
  }
  return { ok: true, record: { header, events } };
}

function formatIn({ format, protocol }: JsonObject, formatOf: FormatOf): RecordFormat | FieldFault {
  const isNamed = format === PROTOCOL_RECORD_FORMAT && typeof protocol === 'string';
  const found = isNamed ? formatOf(protocol) : format === RECORD_FORMAT ? formatOf(undefined) : null;
  const got = isNamed ? protocol : format;
  return found ?? { code: 'unknown-format', params: { got: typeof got === 'string' ? got.slice(0, 40) : '—' } };
}

export function writeRecord({ header, events }: SessionRecord): string {
  return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** Yields the lines one at a time, so that a large file is never in memory as a list of lines. */
function* linesOf(text: string): Generator<string, void> {
  const lineEnd = text.includes('\n') ? '\n' : '\r';
  for (let start = 0; start < text.length;) {
    const found = text.indexOf(lineEnd, start);
    const end = found === -1 ? text.length : found;
    yield text.slice(start, end);
    start = end + 1;
  }
}

function readLine(line: string, doubtful: boolean): { readonly object: JsonObject } | FieldFault {
  if (line.length > MAX_LINE) return { code: 'line-too-long', params: { limit: MAX_LINE } };
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch {
    return { code: 'not-json', params: {} };
  }
  if (!isObject(value)) return { code: 'not-an-object', params: {} };
  if (doubtful && hasReservedKey(value)) {
    return { code: 'reserved-key', params: { key: '__proto__' } };
  }
  return { object: value };
}

/** Walks with a list rather than by recursion: a hostile line may nest half a million deep. */
function hasReservedKey(value: unknown): boolean {
  const left: unknown[] = [value];
  while (left.length > 0) {
    const next = left.pop();
    if (typeof next !== 'object' || next === null) continue;
    if (Object.hasOwn(next, '__proto__')) return true;
    for (const member of Object.values(next)) left.push(member);
  }
  return false;
}

function outOfOrder({ seq, at }: RecordEvent, last: RecordEvent | undefined): FieldFault | null {
  const want = (last?.seq ?? 0) + 1;
  const before = last?.at ?? 0;
  if (seq !== want) return { code: 'seq-gap', params: { want, got: seq } };
  if (at < before) return { code: 'time-runs-back', params: { before, at } };
  return last?.type === 'ended' ? { code: 'after-end', params: {} } : null;
}

function refuse(line: number, { code, params }: FieldFault): ReadResult {
  return { ok: false, flaw: { line, code, params } };
}

/** Whether anything was played in a record, or in the JSON of a seat's events. It doesn't parse them, so it is cheap. */
export const hasMove = (text: string): boolean => /"type":\s*"(?:sent|delivered|wrote|claimed|ordered)"/.test(text);

const VALUE = /"value":\s*"((?:[^"\\]|\\.){1,40})"/g;
const LOOKED_AT = 1 << 20;
const TIMES = 12;

/** The distinct attack times in the JSON text of events. A rare time late in a very long game may be missed. */
export function timesIn(text: string): readonly string[] {
  const times = new Set<string>();
  for (const [, time = ''] of text.slice(0, LOOKED_AT).matchAll(VALUE)) {
    times.add(time);
    if (times.size === TIMES) break;
  }
  return [...times];
}

/** For a shared game: replaces a player's pseudonym with the seat. Members of the room could map it to a name. */
export function stripPseudonyms(event: RecordEvent): RecordEvent {
  const { type, seat, player } = event as RecordEvent & JsonObject;
  return type === 'seated' && player !== null ? ({ ...event, player: seat } as RecordEvent) : event;
}
