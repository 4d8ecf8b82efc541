/** Corrects a row in which one bit has flipped. The row's CRC-32 says which bit it is, so this needs no second copy. */
import { crc32 } from 'node:zlib';
import type { Log } from '#shared/host/base/deps.ts';
import { CACHE_KINDS } from '#shared/host/base/stream-names.ts';
import { nameChecksum, type NameRow } from './row-checksum.ts';

export type OnDamage = (stream: string, outcome: 'corrected' | 'damaged') => void;

export function damageLogger(log: Pick<Log, 'warn'>): OnDamage {
  return (stream, outcome) => {
    const [kind = '', code] = stream.split('/');
    log.warn(
      { stream, ...(['class', 'roster', 'reasons', ...CACHE_KINDS].includes(kind) && { class: code }) },
      outcome === 'corrected'
        ? 'corrected a damaged row, and nothing was lost; check the disk'
        : 'a row is damaged beyond repair; check the disk',
    );
  };
}

/** Replaces the checksum of a row that can't be corrected, so that it stays damaged and is examined only once. */
export const BEYOND_REPAIR = -1;

const POLYNOMIAL = 0xedb88320;
const SEPARATOR = Buffer.from('\n');

/**
 * The columns as they were written, given `sum`, the checksum of their texts joined by line breaks. They are bytes,
 * because damaged text may not be valid UTF-8. Null if more than one bit has changed.
 */
function correctedColumns(columns: readonly Buffer[], sum: number): readonly string[] | null {
  const bytes = Buffer.concat(columns.flatMap((column) => [SEPARATOR, column]).slice(1));
  const syndrome = crc32(bytes) ^ sum;
  // A syndrome of at most one bit means that the flipped bit, if any, is in the checksum itself.
  if ((syndrome & (syndrome - 1)) !== 0) {
    const bit = flippedBit(syndrome, bytes.length);
    if (bit === null) return null;
    bytes.writeUInt8(bytes.readUInt8(bit >> 3) ^ (1 << (bit & 7)), bit >> 3);
  }
  let end = -1;
  const texts = columns.map(({ length }) => bytes.toString('utf8', end + 1, (end += length + 1)));
  return crc32(texts.join('\n')) === crc32(bytes) ? texts : null;
}

/** A CRC is linear, so the change in it depends only on how far the flipped bit is from the end. */
function flippedBit(syndrome: number, length: number): number | null {
  for (let bit = 8 * length - 1, change = 1; bit >= 0; bit -= 1) {
    change = (change >>> 1) ^ (change & 1 ? POLYNOMIAL : 0);
    if (change === syndrome) return bit;
  }
  return null;
}

/** Corrects the line in a key's row. Only a key is corrected, because every link that the server signed depends on it. */
export function correctedKey(stream: string, bytes: Buffer, sum: number): string | null {
  return correctedColumns([...[stream, '0', ''].map((text) => Buffer.from(text)), bytes], sum)?.[3] ?? null;
}

export interface RawNameRow extends Readonly<Record<'stream' | 'member' | 'name', Buffer>> {
  readonly sum: number;
}

/** The row as it was written, or else what is legible of it, marked as beyond repair. */
export function correctedName({ stream, member, name, sum }: RawNameRow): Required<NameRow> {
  const columns = [stream, member, name];
  const corrected = correctedColumns(columns, sum);
  const texts = corrected ?? columns.map((column) => column.toString().replaceAll('\0', '\ufffd'));
  const row = { stream: texts[0] ?? '', member: texts[1] ?? '', name: texts[2] ?? '' };
  return { ...row, sum: corrected === null ? BEYOND_REPAIR : nameChecksum(row) };
}

/** The streams to which one flipped bit can move a row of this one. */
export function streamsOneBitAway(stream: string): readonly string[] {
  return stream.split('').flatMap((character, at) =>
    [1, 2, 4, 8, 16, 32, 64].flatMap((bit) => {
      const code = character.charCodeAt(0) ^ bit;
      return code === 0 ? [] : [stream.slice(0, at) + String.fromCharCode(code) + stream.slice(at + 1)];
    }),
  );
}
