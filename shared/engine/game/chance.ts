/**
 * Random numbers that depend only on the session's seed and a name. A letter's name is its sender, its addressee and
 * their letter count. So hidden acts elsewhere never change what a player sees of its own letters.
 */
import { sha256 as hash } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';

export interface RandomStream {
  /** An opaque id: 60 bits, in letters and digits. */
  readonly id: string;
  /** The next number, 0 ≤ x < 1. At most five can be drawn. */
  readonly draw: () => number;
}

const ID_LENGTH = 12;
const ALPHABET = '0123456789abcdefghjkmnpqrstvwxyz';

/** SHA-256 of a text's UTF-8 bytes, as a string with one character per byte. Callers may supply a faster version. */
export type Sha256 = (text: string) => string;

export const sha256: Sha256 = (text) => String.fromCharCode(...hash(utf8ToBytes(text)));

/** `seed` is secret as long as the game runs: at least 128 random bits, as text. */
export function randomStreamOf(seed: string, name: string, digest: Sha256): RandomStream {
  return new Draws(blockOf(seed, name, digest));
}

/** Draws numbers from the bytes of a block that the id does not use. */
class Draws implements RandomStream {
  readonly id: string;
  readonly #bytes: string;
  #at = ID_LENGTH;

  constructor({ id, bytes }: Block) {
    this.id = id;
    this.#bytes = bytes;
  }

  draw(): number {
    const end = this.#at + 4;
    if (end > this.#bytes.length) throw new RangeError('five draws are all that one name gives');
    let number = 0;
    for (; this.#at < end; this.#at += 1) number = number * 256 + this.#bytes.charCodeAt(this.#at);
    return number / 2 ** 32;
  }
}

interface Block {
  readonly id: string;
  readonly bytes: string;
}

/** The last result is cached, because each letter asks twice: for its id and for its fate. */
let last: { readonly seed: string; readonly name: string; readonly block: Block } | null = null;

/** One block of SHA-256 keyed by the seed. An id reveals neither the seed nor the fates of messengers. */
function blockOf(seed: string, name: string, digest: Sha256): Block {
  if (last?.seed === seed && last.name === name) return last.block;
  const bytes = digest(`${seed}\n${name}`);
  let id = '';
  for (let i = 0; i < ID_LENGTH; i += 1) id += ALPHABET.charAt(bytes.charCodeAt(i) & 31);
  const block = { id, bytes };
  last = { seed, name, block };
  return block;
}
