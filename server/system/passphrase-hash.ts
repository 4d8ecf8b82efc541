/** A passphrase is stored as a scrypt hash, with its own salt. */
import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import { tidyPassphrase } from '#shared/class/base/people.ts';
import { oneAtATime } from '#shared/host/base/one-at-a-time.ts';

const BYTES = 32;

/** Hashes one at a time. Parallel hashing would occupy all cores, and the threads that read the page's files. */
const inTurn = oneAtATime();
const derive = (words: string, salt: Buffer): Promise<Buffer> =>
  inTurn(() => promisify<string, Buffer, number, Buffer>(scrypt)(tidyPassphrase(words), salt, BYTES));

/** Returns an empty string if there is no passphrase. */
export async function hashPassphrase(words: string | null): Promise<string> {
  if (words === null) return '';
  const salt = randomBytes(16);
  return `${salt.toString('base64url')}.${(await derive(words, salt)).toString('base64url')}`;
}

/** Takes the same time for a class without a passphrase. */
export async function matchesPassphrase(words: string, kept: string): Promise<boolean> {
  const [salt = '', key = ''] = kept.split('.');
  const expected = Buffer.from(key, 'base64url');
  const found = await derive(words, Buffer.from(salt, 'base64url'));
  return expected.length === found.length && timingSafeEqual(expected, found);
}
