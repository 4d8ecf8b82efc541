/**
 * Writes a browser's keyring into cookies, and reads it back. The server stores nothing and uses none of its tokens.
 *
 * A page can't delete an HttpOnly cookie, but signing out must work offline. So the keyring is encrypted, and its key is
 * in a second cookie, which the page can delete.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import type { Request, Response } from 'express';
import * as v from 'valibot';
import {
  cookieIn,
  cookieNamesAt,
  fitsInCookie,
  KEYRING_BYTES,
  KEYRING_PATHS,
  type Keyring,
} from '#shared/wire/keyring.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';

const KEYRING = v.record(v.string(), v.string());
export const SAVE_REQUEST = v.strictObject({ keyring: KEYRING });
export const RESTORE_REQUEST = v.strictObject({});

/** The longest lifetime that browsers allow. Each visit renews it. */
const LIFETIME_MS = 400 * 24 * 60 * 60 * 1000;

const CIPHER = 'aes-128-gcm';
const KEY_BYTES = 16;
const TAG_BYTES = 16;
/** A key encrypts only one text, so the nonce can be fixed. */
const NONCE = Buffer.alloc(12);

/** An empty keyring deletes the cookies. The route has already checked that an origin is one of ours. */
export function saveKeyring(keyring: Keyring, response: Response, base: string): object | Refused {
  const { origin } = response.req.headers;
  if (origin === undefined) return refused('foreign-page');
  if (!fitsInCookie(keyring)) return refused('too-large', { bytes: KEYRING_BYTES });
  const names = cookieNamesAt(origin + base);
  // Only the origin tells whether the browser uses HTTPS, since a proxy may have ended it.
  const shared = { sameSite: 'lax', secure: origin.startsWith('https:'), maxAge: LIFETIME_MS } as const;
  const ofKeyring = { ...shared, path: base + KEYRING_PATHS.restore, httpOnly: true };
  const ofKey = { ...shared, path: base || '/' };
  if (Object.keys(keyring).length === 0) {
    response.clearCookie(names.keyring, ofKeyring);
    response.clearCookie(names.key, ofKey);
  } else {
    const key = randomBytes(KEY_BYTES);
    response.cookie(names.keyring, encrypt(keyring, key).toString('base64url'), ofKeyring);
    response.cookie(names.key, key.toString('base64url'), ofKey);
  }
  return {};
}

export function restoreKeyring({ headers }: Request, base: string): { readonly keyring: Keyring } | Refused {
  const { origin, cookie = '' } = headers;
  if (origin === undefined) return refused('foreign-page');
  const names = cookieNamesAt(origin + base);
  const bytesOf = (name: string): Buffer => Buffer.from(cookieIn(cookie, name) ?? '', 'base64url');
  return { keyring: decrypt(bytesOf(names.keyring), bytesOf(names.key)) };
}

function encrypt(keyring: Keyring, key: Buffer): Buffer {
  const cipher = createCipheriv(CIPHER, key, NONCE);
  return Buffer.concat([cipher.update(JSON.stringify(keyring)), cipher.final(), cipher.getAuthTag()]);
}

/** Empty if either cookie is missing or damaged. */
function decrypt(encrypted: Buffer, key: Buffer): Keyring {
  try {
    const decipher = createDecipheriv(CIPHER, key, NONCE, { authTagLength: TAG_BYTES });
    decipher.setAuthTag(encrypted.subarray(-TAG_BYTES));
    const text = Buffer.concat([decipher.update(encrypted.subarray(0, -TAG_BYTES)), decipher.final()]);
    return v.parse(KEYRING, JSON.parse(text.toString()));
  } catch {
    return {};
  }
}
