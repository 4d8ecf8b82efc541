/**
 * Reads the past with which the demonstration begins (ADR 74). All visitors share it, so it has blanks for words, and its dates
 * lie in a far future. Both are filled in on reading.
 */
import type { ClassPast } from '#shared/class/base/past.ts';
import type { Store } from '../../base/store.ts';
import { pastStream } from '../../base/stream-names.ts';
import { unpackFromLines } from './packed-text.ts';

/** When the stored past ends. No other number in a class's data looks like a date within a hundred days of this. */
export const PAST_ENDS = 4_150_000_800_000;

export const blankFor = (word: number): string => `blank-${word}`;

/** The text of each blank, by language. */
export type PastWords = readonly Readonly<Record<ClassPast['language'], string>>[];

const DATE_OR_BLANK = /\b41[45]\d{10}\b|\bblank-(\d+)/g;

/** The JSON lines of one part of the past, as this class sees them. Empty if there is no such part. */
export async function readPast(store: Store, past: ClassPast, part: string): Promise<readonly string[]> {
  const linesOf = async (name: string) => (await store.read(pastStream(past.id, name))).flatMap(({ lines }) => lines);
  const [[table], lines] = await Promise.all([linesOf('words'), linesOf(part)]);
  if (table === undefined) throw new Error(`the store lacks ${past.id}`);
  const words = JSON.parse(table) as PastWords;
  const fill = (found: string, word?: string): string =>
    word === undefined ? String(Number(found) - PAST_ENDS + past.endsAt) : (words[Number(word)]?.[past.language] ?? '');
  return lines.map((line) => line.replaceAll(DATE_OR_BLANK, fill));
}

/** A value that was computed from the past's log. Null if the past has none, or another version computed it. */
export async function readPastCache<Value>(
  store: Store,
  past: ClassPast,
  part: string,
  version: string,
): Promise<Value | null> {
  const [head, ...lines] = await readPast(store, past, part);
  return head === JSON.stringify(version) ? (unpackFromLines(lines) as Value) : null;
}
