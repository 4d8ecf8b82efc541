/**
 * Packs JSON into text for an address's fragment: a version digit, and then in base64url a checksum and the deflated
 * JSON. Links that people have published hold this format, so it must stay readable.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';

const VERSION = '1';
const CHECKSUM_BYTES = 4;
/** About 1,500 events. It bounds the time that the judge can be made to spend on a link. */
const MOST_BYTES = 160 * 1024;
/** Deflate expands about a thousandfold at most, so unpacking stops soon after it has passed the limit. */
const BYTES_AT_A_TIME = 512;

export type Unpacked =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly reason: 'damaged' | 'too-large' };

const checksumOf = (bytes: Uint8Array): Uint8Array => sha256(bytes).subarray(0, CHECKSUM_BYTES);

/** Null if `unpack` would refuse it as too large. */
export function pack(value: unknown): string | null {
  const json = strToU8(JSON.stringify(value));
  if (json.length > MOST_BYTES) return null;
  const deflated = deflateSync(json, { level: 9 });
  const base64 = btoa(strFromU8(checksumOf(deflated), true) + strFromU8(deflated, true));
  return VERSION + base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

export function unpack(text: string): Unpacked {
  const damaged = { ok: false, reason: 'damaged' } as const;
  try {
    const bytes = strToU8(atob(text.slice(1).replaceAll('-', '+').replaceAll('_', '/')), true);
    const deflated = bytes.subarray(CHECKSUM_BYTES);
    if (!text.startsWith(VERSION) || checksumOf(deflated).some((byte, i) => byte !== bytes[i])) return damaged;
    const json = inflate(deflated);
    return json === null ? { ok: false, reason: 'too-large' } : { ok: true, value: JSON.parse(json) as unknown };
  } catch {
    return damaged;
  }
}

/** Null if the text is too large. */
function inflate(deflated: Uint8Array): string | null {
  const decoder = new TextDecoder();
  let [text, size] = ['', 0];
  const stream = new Inflate((chunk, isLast) => {
    size += chunk.length;
    text += decoder.decode(chunk, { stream: !isLast });
  });
  for (let at = 0; at < deflated.length; at += BYTES_AT_A_TIME) {
    stream.push(deflated.subarray(at, at + BYTES_AT_A_TIME), at + BYTES_AT_A_TIME >= deflated.length);
    if (size > MOST_BYTES) return null;
  }
  return text;
}
