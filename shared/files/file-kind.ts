/** Tells our kinds of JSON file apart, so that a file that was opened in the wrong place is refused with the right advice. */
import { decodeFile, type FileFault, type FileText } from './text-file.ts';

/** `raft` is a game that the Raft lab has saved. */
const KINDS = ['record', 'lesson', 'plan', 'class', 'progress', 'raft'] as const;
type JsonFileKind = (typeof KINDS)[number];

/** Every format's id begins like this, as `three-armies.record/1` and `three-armies-plan` do. */
const FORMAT = /"format"\s{0,99}:\s{0,99}"three-armies[.-]([a-z]{1,20})/;

const UNKNOWN_FILE: FileFault = { code: 'unknown-file', line: 1, params: {} };

/**
 * For a text that couldn't be read as one of the wanted kinds: what it is instead. Null if it is of such a kind, or blank,
 * so that its reader's own fault applies. The text needn't be valid JSON.
 */
export function wrongKindFault(text: string, wanted: readonly JsonFileKind[]): FileFault | null {
  const named = FORMAT.exec(text)?.[1];
  const kind = KINDS.find((one) => one === named);
  if (kind === undefined) return text.trim() === '' ? null : UNKNOWN_FILE;
  return wanted.includes(kind) ? null : { code: 'other-file', line: 1, params: { kind } };
}

/** What may come before the opening brace, in any encoding: byte order marks, blanks, and the zeros of wide characters. */
const LEADING_BYTES = new Set([0xef, 0xbb, 0xbf, 0xfe, 0xff, 0x20, 0x09, 0x0a, 0x0d, 0]);

/** Blames the encoding only if the file begins like JSON. Saving a picture or a spreadsheet as UTF-8 wouldn't help. */
export function decodeJsonFile(bytes: Uint8Array): FileText {
  const decoded = decodeFile(bytes);
  if (decoded.ok || bytes.find((byte) => !LEADING_BYTES.has(byte)) === '{'.charCodeAt(0)) return decoded;
  return { ok: false, flaw: UNKNOWN_FILE };
}
