/**
 * The session record: JSON Lines, with a header and then one event per line (SPEC.md, "The record"). The reader rejects
 * an invalid record and names the line. It never throws.
 */
import { impossible } from '../possible.ts';
import type { ProtocolEvent } from '../events.ts';
import { addToLog, newMessageLog } from '../../game/message-log.ts';
import { faultInEvent, faultInHeader, isProtocolType, type Fault } from './record-validation.ts';
import type { RecordError } from '../../game/record-error.ts';
import type { Header } from './header.ts';

/** Any line after the header: a protocol event, or an event of another type. */
export interface RecordEvent {
  readonly seq: number;
  readonly at: number;
  readonly type: string;
}

export interface SessionRecord {
  readonly header: Header;
  readonly events: readonly RecordEvent[];
}

export type ReadResult =
  | { readonly ok: true; readonly record: SessionRecord }
  | { readonly ok: false; readonly flaw: RecordError };

/** The maximum line length, in characters. Normal lines are far shorter. Longer lines are rejected without parsing. */
export const MAX_LINE = 1 << 20;

export function isProtocolEvent(event: RecordEvent): event is ProtocolEvent {
  return isProtocolType(event.type);
}

export function readRecord(text: string): ReadResult {
  const lines = linesOf(text.replace(/^\uFEFF/, '').trimEnd());
  const top = lines.next();
  if (top.done) return refuse(1, { code: 'empty-file', params: {} });

  // One scan of the whole text avoids a check of every line. The key may also be written with escapes.
  const doubtful = /__proto__|\\u00[567]/.test(text);
  const first = readLine(top.value, doubtful);
  if ('code' in first) return refuse(1, first);
  const header = { ...DEFAULTS, ...first.object } as unknown as Header;
  const wrong = faultInHeader({ ...header });
  if (wrong) return refuse(1, wrong);

  const messages = newMessageLog(header.armies);
  const events: RecordEvent[] = [];
  let at = 0;
  for (const written of lines) {
    const i = events.length + 1;
    const line = readLine(written, doubtful);
    if ('code' in line) return refuse(i + 1, line);
    const fault = faultInEvent(line.object, header.armies) ?? outOfOrder(line.object, i, at);
    if (fault) return refuse(i + 1, fault);
    const event = line.object as unknown as RecordEvent;
    if (messages.ended) return refuse(i + 1, { code: 'after-end', params: {} });
    if (isProtocolEvent(event)) {
      const reason = impossible(messages, event);
      if (reason) return refuse(i + 1, reason);
      addToLog(messages, event);
    }
    at = event.at;
    events.push(event);
  }
  return { ok: true, record: { header, events } };
}

export function writeRecord({ header, events }: SessionRecord): string {
  return [header, ...events].map((line) => `${JSON.stringify(line)}\n`).join('');
}

/** One at a time, so that a large file is never in memory as a list of lines. */
function* linesOf(text: string): Generator<string, void> {
  const lineEnd = text.includes('\n') ? '\n' : '\r';
  for (let start = 0; start < text.length;) {
    const found = text.indexOf(lineEnd, start);
    const end = found === -1 ? text.length : found;
    yield text.slice(start, end);
    start = end + 1;
  }
}

type JsonObject = Readonly<Record<string, unknown>>;

function readLine(line: string, doubtful: boolean): { readonly object: JsonObject } | Fault {
  if (line.length > MAX_LINE) return { code: 'line-too-long', params: { limit: MAX_LINE } };
  let value: unknown;
  try {
    value = JSON.parse(line);
  } catch {
    return { code: 'not-json', params: {} };
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    return { code: 'not-an-object', params: {} };
  }
  if (doubtful && hasReservedKey(value)) {
    return { code: 'reserved-key', params: { key: '__proto__' } };
  }
  return { object: value as JsonObject };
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

const DEFAULTS = { armies: 3, acceptRule: 'textbook', tent: 'separate' } as const;

function outOfOrder(event: JsonObject, want: number, before: number): Fault | null {
  const { seq, at } = event as unknown as RecordEvent;
  if (seq !== want) return { code: 'seq-gap', params: { want, got: seq } };
  return at < before ? { code: 'time-runs-back', params: { before, at } } : null;
}

function refuse(line: number, { code, params }: Fault): ReadResult {
  return { ok: false, flaw: { line, code, params } };
}
