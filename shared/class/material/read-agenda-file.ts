/** From the bytes of an agenda's or a class's file to its JSON. Apart from agenda-file.ts, which pages without a parser use too. */
import { isObject } from '../../engine/game/record-validation.ts';
import { decodeJsonFile, wrongKindFault } from '../../files/file-kind.ts';
import { parseJson } from '../../files/parse-json.ts';
import { sizeFault, unicodeOf, type FileFault } from '../../files/text-file.ts';
import {
  AGENDA_FORMAT,
  CLASS_FORMAT,
  fault,
  parseAgenda,
  refuseFile,
  type AgendaFault,
  type AgendaProtocols,
  type AgendaReadResult,
} from './agenda-file.ts';

/**
 * What each kind of file may be, and how many marks it may have. The limits in megabytes leave room for pictures, so they
 * don't bound memory: a bracket, a comma or an escape takes dozens of bytes while it is parsed.
 */
const READERS = {
  plan: { kinds: ['plan'], formats: [AGENDA_FORMAT], mostMarks: 500_000 },
  class: { kinds: ['class', 'plan'], formats: [CLASS_FORMAT, AGENDA_FORMAT], mostMarks: 3_000_000 },
} as const;

/** The parser is slow over a long run of blanks, so those beyond any real indentation count as marks. */
const DEEPEST_INDENT = 200;

type ReadJson = { readonly ok: true; readonly file: Readonly<Record<string, unknown>> } | ReturnType<typeof refuseFile>;

export function readAgendaFile(protocols: AgendaProtocols, bytes: Uint8Array): AgendaReadResult {
  const read = readJson('plan', bytes);
  return read.ok ? parseAgenda(protocols, read.file) : read;
}

export function readJson(kind: keyof typeof READERS, bytes: Uint8Array): ReadJson {
  const { kinds, formats, mostMarks } = READERS[kind];
  const tooLarge = sizeFault(kind, bytes.length);
  if (tooLarge !== null) return refuseFile(tooLarge);
  // A truncated download can end in the middle of a character. Don't report that as an encoding error.
  const isSplit = unicodeOf(bytes) === 'utf-8' && (bytes.at(-1) ?? 0) >= 0x80;
  const decoded = decodeJsonFile(
    isSplit ? bytes.subarray(0, bytes.findLastIndex((byte) => byte < 0x80) + 1 || undefined) : bytes,
  );
  if (!decoded.ok) return refuse(decoded.flaw);
  const text = decoded.text.trimEnd();
  if (text === '') return refuseFile(fault('empty'));
  const refuseText = (found: AgendaFault): ReadJson => refuse(wrongKindFault(text, kinds) ?? found);

  if (hasMoreMarks(text, mostMarks)) return refuseText(fault('too-complex'));
  const parsed = parseJson(text);
  if (!parsed.ok) {
    const wrong = parsed.fault;
    if (wrong.code === 'too-deep') return refuseText(fault('too-complex'));
    return refuseText(fault(wrong.isCutShort ? 'cut-short' : 'not-json', wrong.line));
  }
  const file = parsed.value;
  return isObject(file) && formats.some((format) => format === file['format'])
    ? { ok: true, file }
    : refuseText(fault('not-plan'));
}

const refuse = (found: AgendaFault | FileFault): ReadJson =>
  refuseFile(found.code === 'unknown-file' ? fault('not-plan') : found);

function hasMoreMarks(text: string, most: number): boolean {
  let marks = 0;
  let blanks = 0;
  for (let i = 0; i < text.length && marks <= most; i += 1) {
    const character = text.charAt(i);
    blanks = character <= ' ' ? blanks + 1 : 0;
    if (character === '{' || character === '[' || character === ',' || character === '\\' || blanks > DEEPEST_INDENT)
      marks += 1;
  }
  return marks > most;
}
