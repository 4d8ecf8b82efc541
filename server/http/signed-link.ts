/** A replay link holds a grant and its signature. It names no person. Verifying it needs no lookup. */
import { createHmac, timingSafeEqual, randomBytes } from 'node:crypto';
import type { Seat } from '#shared/engine/game/seats.ts';
import { storedKey, type KeyStore } from '../store/stored-key.ts';

export interface LinkGrant {
  readonly session: string;
  /** The seat whose view is shared. Null for the full view. */
  readonly seat: Seat | null;
  /** The expiry time, in milliseconds since 1970. */
  readonly until: number;
}

export function signLink({ session, seat, until }: LinkGrant, key: Buffer): string {
  const payload = Buffer.from(JSON.stringify({ session, seat, until })).toString('base64url');
  return `${payload}.${signatureOf(payload, key)}`;
}

/** Returns null if this key did not sign the link. The payload is parsed only after the signature check. */
export function verifyLink(link: string, key: Buffer): LinkGrant | null {
  const dot = link.indexOf('.');
  const payload = link.slice(0, Math.max(0, dot));
  // Compares the encoded text. Several encodings can give the same bytes, but only one was issued.
  const right = Buffer.from(signatureOf(payload, key));
  const given = Buffer.from(link.slice(dot + 1));
  if (dot < 0 || right.length !== given.length || !timingSafeEqual(right, given)) return null;
  return JSON.parse(Buffer.from(payload, 'base64url').toString('utf8')) as LinkGrant;
}

function signatureOf(payload: string, key: Buffer): string {
  return createHmac('sha256', key).update(payload).digest('base64url');
}

const KEY_STREAM = 'key/links';

/** The signing key is created on first use, stored, and cached. After a failure, the next call retries. */
export function linkKeyLoader(store: KeyStore): () => Promise<Buffer> {
  let cached: Promise<Buffer> | null = null;
  return () => {
    cached ??= readKey(store).catch((error: unknown) => {
      cached = null;
      throw error;
    });
    return cached;
  };
}

async function readKey(store: KeyStore): Promise<Buffer> {
  const key = await storedKey(store, KEY_STREAM, () => randomBytes(32).toString('base64url'));
  return Buffer.from(key, 'base64url');
}
