/** Compares values by their content, whatever the order of their keys. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** JSON that doesn't depend on the order of the keys. */
export function canonicalJson(value: unknown): string {
  return JSON.stringify([value], (_key, one: unknown) =>
    typeof one !== 'object' || one === null || Array.isArray(one)
      ? one
      : Object.fromEntries(Object.entries(one).sort(([a], [b]) => (a < b ? -1 : 1))),
  );
}

/** A digest of the agenda or preview that an edit is based on, so that the server can refuse a stale edit. */
export function digestOf(seen: object): string {
  return bytesToHex(sha256(utf8ToBytes(canonicalJson(seen)))).slice(0, 16);
}
