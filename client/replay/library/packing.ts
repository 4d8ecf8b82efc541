/**
 * Packs JSON into text for an address's fragment: a version digit, and then in base64url a checksum and the deflated
 * JSON. Links that people have published hold this format, so it must stay readable.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';
import type { SideLine } from '#shared/engine/replay/side-line.ts';

const VERSION = '1';
const CHECKSUM_BYTES = 4;
/** About 1,500 events. It bounds the time that the judge can be made to spend on a link. */
const MAX_BYTES = 160 * 1024;
/** The chunk size for inflating. Deflate expands at most about a thousandfold, so unpacking stops soon after the limit. */
const BYTES_AT_A_TIME = 512;
/** The most events in all side lines. Each is judged as a whole game, so those that it shares with the game count too. */
const MAX_JUDGED = 6000;
export const MAX_SIDE_LINES = 100;

/** Endings that Markdown and chat programs may cut from a link as punctuation: up to three of `_` and `-`. */
const LOST_ENDS = ['', '_', '-', '__', '_-', '-_', '--'].flatMap((end) => [`${end}_`, `${end}-`]);
/** The most characters of the following text that may have become attached to a link by mistake. */
const MAX_ADDED = 40;

export type UnpackResult =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly reason: 'damaged' | 'too-large' };

const checksumOf = (bytes: Uint8Array): Uint8Array => sha256(bytes).subarray(0, CHECKSUM_BYTES);

/** Null if `unpackFragment` would refuse it as too large. Pads the JSON with spaces until the result ends in a letter or a digit. */
export function packFragment(value: unknown): string | null {
  for (let text = JSON.stringify(value); ; text += ' ') {
    const json = strToU8(text);
    if (json.length > MAX_BYTES) return null;
    const deflated = deflateSync(json, { level: 9 });
    const base64 = btoa(strFromU8(checksumOf(deflated), true) + strFromU8(deflated, true));
    if (!/[+/]$/.test(base64)) return VERSION + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  }
}

export const areLinesTooLong = (lines: readonly SideLine[]): boolean =>
  lines.length > MAX_SIDE_LINES || lines.reduce((sum, { from, events }) => sum + from + events.length, 0) > MAX_JUDGED;

/** Null if the lines are too long for a URL. */
export const packLines = (lines: readonly SideLine[]): string | null =>
  areLinesTooLong(lines) ? null : packFragment(lines);

/** Reverses `packFragment`. If characters were lost or added at the end, it tries repairs until the checksum matches. */
export function unpackFragment(text: string): UnpackResult {
  const shorter = Array.from({ length: MAX_ADDED }, (_, i) => text.slice(0, -1 - i));
  for (const guess of text.startsWith(VERSION) ? [text, ...LOST_ENDS.map((end) => text + end), ...shorter] : []) {
    try {
      const bytes = strToU8(atob(guess.slice(1).replaceAll('-', '+').replaceAll('_', '/')), true);
      const deflated = bytes.subarray(CHECKSUM_BYTES);
      if (checksumOf(deflated).some((byte, i) => byte !== bytes[i])) continue;
      const json = inflate(deflated);
      return json === null ? { ok: false, reason: 'too-large' } : { ok: true, value: JSON.parse(json) as unknown };
    } catch {
      // This guess isn't base64, or doesn't hold JSON.
    }
  }
  return { ok: false, reason: 'damaged' };
}

/** Null if the text is too large. */
function inflate(deflated: Uint8Array): string | null {
  const decoder = new TextDecoder();
  let text = '';
  let size = 0;
  const stream = new Inflate((chunk, isLast) => {
    size += chunk.length;
    text += decoder.decode(chunk, { stream: !isLast });
  });
  for (let at = 0; at < deflated.length; at += BYTES_AT_A_TIME) {
    stream.push(deflated.subarray(at, at + BYTES_AT_A_TIME), at + BYTES_AT_A_TIME >= deflated.length);
    if (size > MAX_BYTES) return null;
  }
  return text;
}
