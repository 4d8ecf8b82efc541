/** Suggests the roster entry of a student who isn't on the roster. It is strict, because one press accepts a suggestion. */
import { clashesBetween } from '#shared/class/people/records/adjustments.ts';
import { indexRoster } from '#shared/class/people/roster/identify.ts';
import type { RecordView } from '#shared/class/people/records/records.ts';
import { identifierKey, identifiersOf } from '#shared/class/people/roster/roster.ts';
import { plainKey, withoutNumber } from '#shared/engine/room/names.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { searchWordsIn } from '../search.ts';

function isTypo(a: string, b: string): boolean {
  const at = [...a].findIndex((letter, i) => letter !== b[i]);
  const x = a.slice(at);
  const y = b.slice(at);
  const isSwap = x.slice(0, 2) === `${y[1]}${y[0]}` && x.slice(2) === y.slice(2);
  return x.slice(1) === y.slice(1) || x.slice(1) === y || x === y.slice(1) || isSwap;
}

/** A word may be shortened, as far as its initial. */
function fits(typed: string, word: string): boolean {
  if (/\p{N}/u.test(typed)) return typed === word;
  if (word.startsWith(typed) || (word.length > 2 && typed.startsWith(word))) return true;
  return Math.min(typed.length, word.length) > 3 && isTypo(typed, word);
}

/** Whether one of the two names has all the words of the other. */
function isClose(typed: readonly string[], words: readonly string[]): boolean {
  const exact = typed.filter((one) => words.includes(one));
  const free = words.filter((word) => !typed.includes(word));
  const near = typed.filter((one) => {
    const at = exact.includes(one) ? -1 : free.findIndex((word) => fits(one, word));
    return at !== -1 && free.splice(at, 1).length > 0;
  });
  const matched = [...exact, ...near];
  const isWhole = matched.length === typed.length || (free.length === 0 && matched.length > 1);
  return isWhole && (matched.join('').length > 2 || exact.length > 1 || exact.join('').length > 1);
}

/** Returns a function that gives the only roster entry that fits a record, or null if none or several do. */
export function mergeSuggester(
  records: readonly RecordView[],
  { students, roster }: Pick<DashboardView, 'students' | 'roster'>,
): (record: RecordView) => RecordView | null {
  const online = new Set(students.flatMap(({ record, is }) => (is === 'here' ? [record] : [])));
  const index = indexRoster(roster);
  const listed = records
    .filter(({ key }) => key !== undefined)
    .map((entry) => ({
      entry,
      words: searchWordsIn(plainKey(entry.name ?? '')),
      ids: identifiersOf(entry).map(identifierKey),
    }));
  return (own) => {
    const name = withoutNumber(own.name ?? '');
    // The server matches such a name itself, unless somebody has said that this is another person.
    if (own.unlisted === undefined || index.called(name).length === 1) return null;
    const typed = searchWordsIn(plainKey(name));
    const keys = [name, ...name.split(' '), ...typed].map(identifierKey).filter(({ length }) => length > 3);
    const isIdentified = (ids: readonly string[], among: readonly string[]): boolean =>
      ids.some((id) => among.includes(id) || among.includes(id.replace(/@.*/, '')));
    // A number or an address tells namesakes apart. A plain word may be one student's login and another's name.
    const proofs = keys.filter((key) => /[\d@]/.test(key));
    const proven = listed.filter(({ ids }) => isIdentified(ids, proofs));
    const [only, ...others] =
      proven.length > 0 ? proven : listed.filter(({ words, ids }) => isClose(typed, words) || isIdentified(ids, keys));
    if (only === undefined || others.length > 0) return null;
    // Two records online at once are probably two people, and a merge that overrules a mark must go through its warning.
    const areBothOnline = online.has(own.record) && online.has(only.entry.record);
    return areBothOnline || clashesBetween(only.entry, own).length > 0 ? null : only.entry;
  };
}
