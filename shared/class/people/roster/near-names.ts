/** Finds the students whom a name that matched nobody may mean. It is strict, because one press accepts all its suggestions. */
import { plainKey, withoutNumber } from '#shared/engine/room/names.ts';
import { nameIn, recordsIn, type NameOf, type Register, type StudentRecord } from '../records/records.ts';
import { isRespelling } from './identify.ts';
import { identifierKey, identifiersOf } from './roster.ts';

/** Each Chinese character is a word. A whole class shares its e-mail domain, so that is left out. */
export function searchWordsIn(whole: string): readonly string[] {
  const text = whole.replaceAll(/@\S*|'/g, '');
  return [...new Set(text.match(/\p{Script=Han}|(?:(?!\p{Script=Han})[\p{L}\p{M}])+|\p{N}+/gu))];
}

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

/** Returns a function from a student off the roster to those on it whom they may be, or else to the namesake whose number they lack. */
export function nearNames(register: Register, nameOf: NameOf): (record: StudentRecord) => readonly StudentRecord[] {
  const students = recordsIn(register).map((record) => {
    const name = nameIn(record, nameOf) ?? '';
    const ids = record.listed === null ? [] : identifiersOf(record.listed.entry).map(identifierKey);
    return { record, name, words: searchWordsIn(plainKey(name)), ids };
  });
  const listed = students.filter(({ record }) => record.listed !== null);
  return (own) => {
    const label = nameIn(own, nameOf) ?? '';
    const name = withoutNumber(label);
    const typed = searchWordsIn(plainKey(name));
    const keys = [name, ...name.split(' '), ...typed].map(identifierKey).filter(({ length }) => length > 3);
    const isIdentified = (ids: readonly string[], among: readonly string[]): boolean =>
      ids.some((id) => among.includes(id) || among.includes(id.replace(/@.*/, '')));
    // A number or an address tells namesakes apart. A plain word may be one student's login and another's name.
    const proofs = keys.filter((key) => /[\d@]/.test(key));
    const close = listed.filter(({ words, ids }) => isClose(typed, words) || isIdentified(ids, keys));
    const tiers = [
      listed.filter(({ ids }) => isIdentified(ids, proofs)),
      close.filter((one) => isRespelling(one.name, name)),
      close,
    ];
    const namesakes = () => (name === label ? [] : students.filter((one) => isRespelling(one.name, name)));
    return (tiers.find(({ length }) => length > 0) ?? namesakes()).map(({ record }) => record);
  };
}
