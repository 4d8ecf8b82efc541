/** Checksums for stored rows. A row with even one changed character is rejected. */
import { crc32 } from 'node:zlib';

export interface StreamRow {
  readonly stream: string;
  readonly after: number;
  readonly commands: string;
  readonly lines: string;
  /** Null in an older file, until its migration. */
  readonly sum: number | null;
}

export function rowChecksum({ stream, after, commands, lines }: Omit<StreamRow, 'sum'>): number {
  return crc32(`${stream}\n${after}\n${commands}\n${lines}`);
}

/** A text that damage turned into a blob is read as text. A row without a checksum must hold JSON lines. */
export function isIntactRow(row: StreamRow): boolean {
  return row.sum === null ? String(row.lines).split('\n').every(isJson) : row.sum === rowChecksum(row);
}

function isJson(line: string): boolean {
  try {
    JSON.parse(line);
    return true;
  } catch {
    return false;
  }
}

export interface Head {
  readonly stream: string;
  readonly length: number;
  readonly last: number;
  /** Missing in files of version 1. */
  readonly at?: number;
  /** Missing in an older file, until its migration. */
  readonly sum?: number | null;
}

export interface NameRow {
  readonly stream: string;
  readonly member: string;
  readonly name: string;
  readonly sum?: number | null;
}

export const headChecksum = ({ stream, length, last, at }: Head): number =>
  crc32(`${stream}\n${length}\n${last}\n${at}`);
export const nameChecksum = ({ stream, member, name }: NameRow): number => crc32(`${stream}\n${member}\n${name}`);

/** A head with shifted columns can look like an old one without a checksum. Its time, which isn't in this century, reveals it. */
const isPlausible = ({ sum = null, at }: Head): boolean => sum !== null || at === undefined || (at > 1e12 && at < 4e12);

export const isIntactHead = (head: Head): boolean =>
  matches(head.sum, headChecksum(head), [head.stream]) && isPlausible(head);
export const isIntactName = (name: NameRow): boolean =>
  matches(name.sum, nameChecksum(name), [name.stream, name.member, name.name]);

/** Damage can turn a text into a blob with the same checksum, so the types are checked too. */
function matches(stored: number | null | undefined, sum: number, texts: readonly unknown[]): boolean {
  return (stored ?? sum) === sum && texts.every((text) => typeof text === 'string');
}
