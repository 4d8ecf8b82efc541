/** Helps the instructor to find a record. It only suggests: the server alone decides who is who. */
import type { RecordView, RecordCommand } from '#shared/class/people/records/records.ts';
import { identifiersOf } from '#shared/class/people/roster/roster.ts';
import { plainKey, withoutNumber } from '#shared/engine/room/names.ts';
import { m } from '#messages';
import { studentRecordLabel } from '../../ui/words/identities.ts';
import { byName } from '../base/by-name.ts';

export type MergeCommand = Extract<RecordCommand, { type: 'merge' }>;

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

/** Each Chinese character is a word. A whole class shares its e-mail domain, so that is left out. */
export function searchWordsIn(whole: string): readonly string[] {
  const text = whole.replaceAll(/@\S*|'/g, '');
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
    .slice(0, MAX_SUGGESTIONS)
    .map(({ other }) => other);
}

/** The records that this one can be merged with. Two roster entries never merge, and the record on the roster is the one kept. */
export function mergesFor(own: RecordView, all: readonly RecordView[]) {
  const others = all.filter(({ record, key }) => record !== own.record && (key === undefined || own.key === undefined));
  const likely = likelyMatches(own, others);
  const option = (other: RecordView): { readonly label: string; readonly value: MergeCommand } => {
    const [from, into] = other.key === undefined ? [other, own] : [own, other];
    return { label: studentRecordLabel(other), value: { type: 'merge', from: from.record, into: into.record } };
  };
  const rest = others.filter((one) => !likely.includes(one)).sort(byName);
  return [
    { label: m.student_merge_likely(), options: likely.map(option) },
    { label: m.student_merge_others(), options: rest.map(option) },
  ];
}
