/** The ways in which a spreadsheet's file can be read. Nothing in an older file says which is right, so the user is asked. */
import { decodeStrictly, unicodeOf } from '#shared/files/text-file.ts';

/** The browser's label of each encoding, and a display name that is the same in every language. */
export const ENCODING_NAMES = {
  'utf-8': 'UTF-8',
  'utf-16le': 'UTF-16 LE',
  'utf-16be': 'UTF-16 BE',
  gb18030: 'GBK · 简体中文',
  big5: 'Big5 · 繁體中文',
  shift_jis: 'Shift-JIS · 日本語',
  'euc-jp': 'EUC-JP · 日本語',
  'iso-2022-jp': 'ISO-2022-JP · 日本語',
  'euc-kr': 'EUC-KR · 한국어',
  'windows-1252': 'Windows-1252 · Français, Deutsch, Español',
  'windows-1250': 'Windows-1250 · Polski, Čeština, Magyar',
  'windows-1251': 'Windows-1251 · Кириллица',
  'windows-1253': 'Windows-1253 · Ελληνικά',
  'windows-1254': 'Windows-1254 · Türkçe',
  'windows-1255': 'Windows-1255 · עברית',
  'windows-1256': 'Windows-1256 · العربية',
  'windows-1257': 'Windows-1257 · Lietuvių, Latviešu',
  'windows-1258': 'Windows-1258 · Tiếng Việt',
  'windows-874': 'Windows-874 · ไทย',
  'iso-8859-2': 'ISO-8859-2 · Polski, Čeština, Magyar',
  'iso-8859-5': 'ISO-8859-5 · Кириллица',
  'iso-8859-6': 'ISO-8859-6 · العربية',
  'iso-8859-7': 'ISO-8859-7 · Ελληνικά',
  'iso-8859-8': 'ISO-8859-8 · עברית',
  'koi8-r': 'KOI8-R · Кириллица',
  macintosh: 'Mac Roman',
} as const;
export type Encoding = keyof typeof ENCODING_NAMES;
export const ENCODINGS = Object.keys(ENCODING_NAMES) as readonly Encoding[];

const hasMark = (bytes: Uint8Array): boolean => bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;

/** A program may have put UTF-8's byte order mark in front of text in another encoding. */
export function decodeText(bytes: Uint8Array, encoding: Encoding): string {
  return new TextDecoder(encoding).decode(withoutMark(bytes));
}

const withoutMark = (bytes: Uint8Array): Uint8Array => (hasMark(bytes) ? bytes.subarray(3) : bytes);

/** Null unless the file is UTF-16 or valid UTF-8. */
export function unicodeEncodingOf(bytes: Uint8Array): Encoding | null {
  const unicode = unicodeOf(bytes);
  return unicode !== 'utf-8' || decodeStrictly(bytes, unicode) !== null ? unicode : null;
}

export interface Reading {
  readonly encoding: Encoding;
  /** A few cells as this encoding reads them. They are the same cells in every reading, and tell all of them apart. */
  readonly samples: readonly string[];
}

/** Bytes that an encoding doesn't define are read as U+FFFD or as one of these control characters. */
const UNDEFINED = /[\u0080-\u009F\uFFFD]/;

/**
 * The different texts that a file may be, other than UTF-16. Those that `chardet` suggests come first, in its order. It misses
 * the right one for many a list of names, so they are followed by every other encoding that defines all the file's bytes.
 */
export async function readingsOf(bytes: Uint8Array): Promise<readonly Reading[]> {
  const { analyse } = await import('chardet');
  const suggested = analyse(bytes).flatMap(({ name }) => encodingCalled(name) ?? []);
  const byText = new Map<string, Encoding>();
  for (const encoding of new Set([unicodeEncodingOf(bytes) ?? [], suggested, ENCODINGS].flat())) {
    if (encoding.startsWith('utf-16')) continue;
    const text = decodeText(bytes, encoding);
    if (!byText.has(text) && (suggested.includes(encoding) || !UNDEFINED.test(text))) byText.set(text, encoding);
  }
  return withSamples([...byText.values()], cellsIn(withoutMark(bytes)));
}

/** The decoder turns the library's name into the browser's label, such as ISO-8859-1 into windows-1252. */
function encodingCalled(name: string): Encoding | undefined {
  try {
    const { encoding } = new TextDecoder(name);
    return ENCODINGS.find((one) => one === encoding);
  } catch {
    return undefined;
  }
}

/** A longer cell is a comment or a title, and is shown word by word. */
const LONGEST_SAMPLE = 60;

/**
 * The cells that aren't plain ASCII, with a character for each byte. Names come first, because unlike groups and departments
 * they differ from row to row, and the first line comes last, because it may have the headings.
 */
function cellsIn(bytes: Uint8Array): readonly string[] {
  const lines = Array.from(bytes, (byte) => String.fromCharCode(byte))
    .join('')
    .split(/[\r\n]+/);
  const columns: Set<string>[] = [];
  const rest: string[] = [];
  // No older encoding uses the bytes of these separators within a character, except for ISO-2022-JP after its escape.
  for (const [number, line] of [...lines.entries()].toReversed())
    for (const [i, cell] of (line.includes('\x1B') ? [line] : line.split(/[\t,;<>]/)).entries()) {
      if (/^[ -~]*$/.test(cell)) continue;
      const text = cell.replaceAll(/^[ "]+|[ "]+$/g, '');
      if (text.length > LONGEST_SAMPLE) rest.push(...text.split(' ').filter((word) => /[^ -~]/.test(word)));
      else if (number === 0) rest.push(text);
      else (columns[i] ??= new Set()).add(text);
    }
  const varied = columns.filter(Boolean).sort((a, b) => b.size - a.size);
  return [...new Set([...varied.flatMap((column) => [...column]), ...rest])];
}

const FEWEST_SAMPLES = 3;

/** Takes the first cells, and then each one that tells apart two readings which have looked the same so far. Those are shown first. */
function withSamples(encodings: readonly Encoding[], cells: readonly string[]): readonly Reading[] {
  const variety = (all: readonly Reading[]): number => new Set(all.map(({ samples }) => samples.join('\n'))).size;
  let readings: readonly Reading[] = encodings.map((encoding) => ({ encoding, samples: [] }));
  for (const [i, cell] of cells.entries()) {
    if (i >= FEWEST_SAMPLES && variety(readings) === readings.length) break;
    const bytes = Uint8Array.from(cell, (character) => character.charCodeAt(0));
    const next = readings.map(({ encoding, samples }) => ({
      encoding,
      samples: samples.toSpliced(i < FEWEST_SAMPLES ? i : 0, 0, decodeText(bytes, encoding)),
    }));
    if (i < FEWEST_SAMPLES || variety(next) > variety(readings)) readings = next;
  }
  return readings;
}
