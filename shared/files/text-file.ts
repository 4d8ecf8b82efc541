/** The size limits of the files that users give us, and the one way to turn their bytes into text. */

export const MEGABYTE = 1_000_000;

/** In megabytes. docs/reference/configuration.md lists them. */
export const FILE_LIMITS = {
  record: 20,
  lesson: 1,
  plan: 50,
  class: 200,
  picture: 50,
  progress: 1,
  roster: 5,
  unpackedRoster: 30,
} as const;
export type FileKind = keyof typeof FILE_LIMITS;

/** Our formats nest about ten levels deep. Parsing and writing JSON recurse, so thousands of levels would overflow the stack. */
export const DEEPEST_JSON = 64;

/** `line` counts from 1, and is 0 for the file as a whole. `params.limit` is in megabytes. */
export type FileFault =
  | { readonly code: 'file-too-large'; readonly line: 0; readonly params: { readonly limit: number } }
  | { readonly code: 'not-utf8'; readonly line: number; readonly params: Readonly<Record<string, never>> }
  /** It is another kind of our files, or none of them. */
  | { readonly code: 'other-file'; readonly line: 1; readonly params: { readonly kind: string } }
  | { readonly code: 'unknown-file'; readonly line: 1; readonly params: Readonly<Record<string, never>> };

export type FileText = { readonly ok: true; readonly text: string } | { readonly ok: false; readonly flaw: FileFault };

/** Call this before reading a file. Null if a file of this many bytes may be read. */
export function sizeFault(kind: FileKind, bytes: number): FileFault | null {
  const limit = FILE_LIMITS[kind];
  return bytes > limit * MEGABYTE ? { code: 'file-too-large', line: 0, params: { limit } } : null;
}

type Unicode = 'utf-8' | 'utf-16le' | 'utf-16be';

/** How many bytes are inspected when a file has no byte order mark. */
const SAMPLE = 1024;

/** The Unicode encoding of a file, if it is Unicode at all. Notepad, PowerShell and Excel all write UTF-16. */
export function unicodeOf(bytes: Uint8Array): Unicode {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  // In UTF-16, every ASCII character has a zero byte, always on the same side.
  const sample = bytes.subarray(0, SAMPLE);
  const zerosAt = (side: number): number => sample.filter((byte, i) => byte === 0 && i % 2 === side).length;
  const surplus = zerosAt(1) - zerosAt(0);
  if (Math.abs(surplus) <= sample.length / 32) return 'utf-8';
  return surplus > 0 ? 'utf-16le' : 'utf-16be';
}

/** The text without its byte order mark. Null if the bytes are not valid in this encoding. */
export function decodeStrictly(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Decodes UTF-8 or UTF-16. Anything else is refused, because a wrong guess would be stored as garbled text. */
export function decodeFile(bytes: Uint8Array): FileText {
  const encoding = unicodeOf(bytes);
  const text = decodeStrictly(bytes, encoding);
  // UTF-32 begins like UTF-16, and decodes to text with a zero after each character.
  if (text !== null && !text.slice(0, 2).includes('\0')) return { ok: true, text };
  const line = text === null && encoding === 'utf-8' ? firstInvalidLine(bytes) : 1;
  return { ok: false, flaw: { code: 'not-utf8', line, params: {} } };
}

const LINE_FEED = 0x0a;

/** Decoding a file of millions of lines one line at a time would take minutes, so blocks of this size are tried first. */
const BLOCK = 16_384;

function firstInvalidLine(bytes: Uint8Array): number {
  const start = firstInvalidPart(bytes, firstInvalidPart(bytes, 0, BLOCK), 0);
  let line = 1;
  for (let i = 0; i < start; i += 1) if (bytes[i] === LINE_FEED) line += 1;
  return line;
}

/** Divides the bytes after `from` into parts of whole lines and at least this length, and finds where the invalid one starts. */
function firstInvalidPart(bytes: Uint8Array, from: number, length: number): number {
  for (let start = from; ;) {
    const end = bytes.indexOf(LINE_FEED, start + length);
    if (end === -1 || decodeStrictly(bytes.subarray(start, end), 'utf-8') === null) return start;
    start = end + 1;
  }
}
