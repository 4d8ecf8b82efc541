/** A replay link holds a grant and its signature. It names no person. Verifying it needs no lookup. */
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Seat } from '../../shared/game/seats.ts';
import type { LinkKey } from './link-signing-key.ts';

export interface Grant {
  readonly session: string;
  /** The seat whose view is shared. Null for the full view. */
  readonly seat: Seat | null;
  /** The expiry time, in milliseconds since 1970. */
  readonly until: number;
}

export function linkFor({ session, seat, until }: Grant, key: LinkKey): string {
  const payload = Buffer.from(JSON.stringify({ session, seat, until })).toString('base64url');
  return `${payload}.${signatureOf(payload, key)}`;
}

/** Returns null if this key did not sign the link. The payload is parsed only after the signature check. */
export function grantIn(link: string, key: LinkKey): Grant | null {
  const dot = link.indexOf('.');
  const payload = link.slice(0, Math.max(0, dot));
  // Compares the encoded text. Several encodings can give the same bytes, but only one was issued.
  const [right, given] = [Buffer.from(signatureOf(payload, key)), Buffer.from(link.slice(dot + 1))];
  if (dot < 0 || right.length !== given.length || !timingSafeEqual(right, given)) return null;
  return JSON.parse(Buffer.from(payload, 'base64url').toString('utf8')) as Grant;
}

function signatureOf(payload: string, key: LinkKey): string {
  return createHmac('sha256', key).update(payload).digest('base64url');
}
