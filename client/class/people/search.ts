/** Helps the instructor to find a record. It only suggests: the server alone decides who is who. */
import type { RecordView } from '#shared/class/people/records/records.ts';
import { isRespelling } from '#shared/class/people/roster/identify.ts';
import { searchWordsIn } from '#shared/class/people/roster/near-names.ts';
import { identifiersOf } from '#shared/class/people/roster/roster.ts';
import { plainKey, withoutNumber } from '#shared/engine/room/names.ts';
import { byName } from '../base/by-name.ts';

const MAX_SUGGESTIONS = 5;

function textsOf(record: RecordView): readonly string[] {
  const names = [record, ...record.aliases].flatMap(({ name }) => (name === null ? [] : [withoutNumber(name)]));
  return [...names, ...identifiersOf(record)].map(plainKey);
}

export function fitsSearch(record: RecordView, search: string): boolean {
  const text = textsOf(record).join(' ');
  const wanted = plainKey(search);
  // A section is matched as a phrase, or else "Lab A" would find every lab.
  return plainKey(record.section ?? '').includes(wanted) || wanted.split(' ').every((word) => text.includes(word));
}

const wordsOf = (record: RecordView): readonly string[] => searchWordsIn(textsOf(record).join(' '));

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
    .slice(0, MAX_SUGGESTIONS)
    .map(({ other }) => other);
}

/** The records that this one can be merged with, the likeliest first. Two roster entries never merge. */
export function mergeCandidates(own: RecordView, all: readonly RecordView[]): readonly RecordView[] {
  const others = all.filter(({ record, key }) => record !== own.record && (key === undefined || own.key === undefined));
  return [...new Set([...likelyMatches(own, others), ...others.toSorted(byName)])];
}

export const isNumbered = ({ name }: RecordView): boolean => name !== null && withoutNumber(name) !== name;

/** For "Ana Garcia (2)", the student who is called "Ana Garcia", if there is just one. */
export function firstWithName(namesake: RecordView, all: readonly RecordView[]): RecordView | undefined {
  const name = withoutNumber(namesake.name ?? '');
  const called = isNumbered(namesake)
    ? all.filter((one) => !isNumbered(one) && isRespelling(name, one.name ?? ''))
    : [];
  return called.length === 1 ? called[0] : undefined;
}
