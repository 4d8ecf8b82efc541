/** The text encodings in which a spreadsheet's file can be read. */
import { decodeStrictly, unicodeOf } from '#shared/files/text-file.ts';

/** The browser's label of each encoding, and a display name that is the same in every language. All that `chardet` finds are here. */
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

export function decodeText(bytes: Uint8Array, encoding: Encoding): string {
  return new TextDecoder(encoding).decode(bytes);
}

/** A file that is neither valid Unicode nor marked as such is read as `chardet` says. Only then is that library loaded. */
export async function guessEncoding(bytes: Uint8Array): Promise<Encoding> {
  const unicode = unicodeOf(bytes);
  const hasMark = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf;
  if (unicode !== 'utf-8' || hasMark || decodeStrictly(bytes, unicode) !== null) return unicode;
  const { detect } = await import('chardet');
  // The decoder turns the library's name into the browser's label, such as ISO-8859-1 into windows-1252.
  return new TextDecoder(detect(bytes) ?? undefined).encoding as Encoding;
}
