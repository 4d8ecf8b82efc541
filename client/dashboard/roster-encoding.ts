/** Guesses a file's text encoding. A school's roster may come from any spreadsheet program. */

/** The browser's encoding labels. */
export const ENCODINGS = ['utf-8', 'utf-16le', 'utf-16be', 'gb18030', 'big5', 'windows-1252'] as const;
export type Encoding = (typeof ENCODINGS)[number];

/** Display names, the same in every language. */
export const ENCODING_NAMES: Readonly<Record<Encoding, string>> = {
  'utf-8': 'UTF-8',
  'utf-16le': 'UTF-16 LE',
  'utf-16be': 'UTF-16 BE',
  gb18030: 'GBK · 简体中文',
  big5: 'Big5 · 繁體中文',
  'windows-1252': 'Windows-1252',
};

export function decodeText(bytes: Uint8Array, encoding: Encoding): string {
  return new TextDecoder(encoding).decode(bytes);
}

export function guessEncoding(bytes: Uint8Array): Encoding {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  // Only UTF-16 text has zero bytes: each comma and each line break contains one.
  const zeros = [0, 0] as [even: number, odd: number];
  for (const [i, byte] of bytes.entries()) if (byte === 0) zeros[i % 2 === 0 ? 0 : 1] += 1;
  if (Math.max(...zeros) > 0) return zeros[1] >= zeros[0] ? 'utf-16le' : 'utf-16be';
  if (isValid(bytes, 'utf-8')) return 'utf-8';
  const [gbk, big5] = [
    isValid(bytes, 'gb18030') ? everyday(bytes, [0xb0, 0xd7], false) : 0,
    isValid(bytes, 'big5') ? everyday(bytes, [0xa4, 0xc6], true) : 0,
  ];
  if (Math.max(gbk, big5) < 0.5) return 'windows-1252';
  return big5 > gbk ? 'big5' : 'gb18030';
}

function isValid(bytes: Uint8Array, encoding: Encoding): boolean {
  try {
    new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

/**
 * The share of common characters, from 0 to 1. Both Chinese encodings use two bytes per character and keep common
 * characters in one range. `low`: the second byte may be in the ASCII range.
 */
function everyday(bytes: Uint8Array, [from, to]: readonly [number, number], low: boolean): number {
  let all = 0;
  let common = 0;
  for (let i = 0; i < bytes.length; i += 1) {
    const lead = bytes[i] ?? 0;
    if (lead < 0x80) continue;
    i += 1;
    const trail = bytes[i] ?? 0;
    all += 1;
    if (lead >= from && lead <= to && (trail >= 0xa1 || (low && trail >= 0x40 && trail <= 0x7e))) common += 1;
  }
  return all === 0 ? 0 : common / all;
}
