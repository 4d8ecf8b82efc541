/** Codes, names of sessions, seeds and tokens, all from the system's own source of random bits. */
import { createHash, hash, randomBytes, randomInt } from 'node:crypto';
import type { Ids } from '../../shared/host/base/deps.ts';

/** Easy to read aloud and to type: nothing that sounds or looks like something else. */
const CODE_LETTERS = '23456789ABCDEFGHJKMNPQRSTVWXYZ';
const CODE_LENGTH = 6;

/** 192 random bits. */
export function newToken(): string {
  return randomBytes(24).toString('base64url');
}

/** Only this hash of a token is stored. The timing of a hash comparison reveals nothing about the token. */
export function hashOf(token: string): string {
  return createHash('sha256').update(token).digest('base64url');
}

export const randomIds: Ids = {
  code: () => Array.from({ length: CODE_LENGTH }, () => CODE_LETTERS.charAt(randomInt(CODE_LETTERS.length))).join(''),
  session: () => randomBytes(9).toString('base64url'),
  seed: () => randomBytes(24).toString('base64url'),
  tokenHash: hashOf,
  sha256: (text) => hash('sha256', text, 'binary'),
};
