/** Generates codes, session ids, seeds and tokens from the operating system's random source. */
import { hash, randomBytes, randomInt } from 'node:crypto';
import type { Ids } from '#shared/host/base/deps.ts';

/** Easy to read aloud and to type: nothing that sounds or looks like something else. */
const CODE_LETTERS = '23456789ABCDEFGHJKMNPQRSTVWXYZ';
const CODE_LENGTH = 6;

/** Random text for a link. It never ends in `-` or `_`, which mail and chat programs leave out of links. */
function linkSafe(bytes: number): string {
  const text = randomBytes(bytes).toString('base64url');
  return /[-_]$/.test(text) ? linkSafe(bytes) : text;
}

/** 192 random bits. */
export function newToken(): string {
  return linkSafe(24);
}

/** Only this hash of a token is stored. The timing of a hash comparison reveals nothing about the token. */
export function hashToken(token: string): string {
  return hash('sha256', token, 'base64url');
}

export const randomIds: Ids = {
  code: () => Array.from({ length: CODE_LENGTH }, () => CODE_LETTERS.charAt(randomInt(CODE_LETTERS.length))).join(''),
  session: () => linkSafe(9),
  seed: () => randomBytes(24).toString('base64url'),
  tokenHash: hashToken,
  sha256: (text) => hash('sha256', text, 'binary'),
};
