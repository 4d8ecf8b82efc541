/** Helps the instructor to find a record. It only suggests: the server alone decides who is who. */
import type { RecordView } from '../../../shared/class/records.ts';
import { identifiersOf } from '../../../shared/class/roster.ts';
import { plainKey, withoutNumber } from '../../../shared/room/names.ts';

const MOST_SUGGESTIONS = 5;

function textsOf(record: RecordView): readonly string[] {
  const names = [record, ...record.aliases].flatMap(({ name }) => (name === null ? [] : [withoutNumber(name)]));
  return [...names, ...identifiersOf(record)].map(plainKey);
}

export function fitsSearch(record: RecordView, search: string): boolean {
  const text = textsOf(record).join(' ');
  return plainKey(search)
    .split(' ')
    .every((word) => text.includes(word));
}

/** Each Chinese character is a word. A whole class shares its e-mail domain, so that is left out. */
function wordsOf(record: RecordView): readonly string[] {
  const text = textsOf(record).join(' ').replaceAll(/@\S*/g, '');
  return [...new Set(text.match(/\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{M}])+|\p{N}+/gu))];
}

/** A short form or a typing mistake usually keeps the start of a word. An initial counts only beside another match. */
function likeness(a: string, b: string): number {
  if (a === b) return 3;
  if (/\p{N}/u.test(a)) return 0;
  const length = Math.min(a.length, b.length, 3);
  return a.slice(0, length) === b.slice(0, length) ? Math.min(length, 2) : 0;
}

/** The other records that may be the same student, most likely first. */
export function likelyMatches(record: RecordView, others: readonly RecordView[]): readonly RecordView[] {
  const own = wordsOf(record);
  const scored = others.map((other) => {
    const words = wordsOf(other);
    const score = own.reduce((sum, word) => sum + Math.max(0, ...words.map((its) => likeness(word, its))), 0);
    return { other, score };
  });
  return scored
    .filter(({ score }) => score > 1)
    .sort((a, b) => b.score - a.score)
    .slice(0, MOST_SUGGESTIONS)
    .map(({ other }) => other);
}

/** Sorts Chinese names by pronunciation, as class lists do. Rows without a name come last. */
const COLLATOR = new Intl.Collator(['zh-CN', 'en'], { numeric: true });

export function byName({ name: one }: Pick<RecordView, 'name'>, { name: other }: Pick<RecordView, 'name'>): number {
  if (one === null || other === null) return Number(one === null) - Number(other === null);
  return COLLATOR.compare(one, other);
}
