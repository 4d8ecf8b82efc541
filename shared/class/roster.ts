/** The roster of a class: the expected students and their ids in the school's system. It is stored with the names. */
import { nameKey, plainKey, sameName, tidyName, tidyText } from '../room/names.ts';

export interface RosterEntry {
  readonly name: string;
  /** The id from the list, such as a student number. Null if the list has none. */
  readonly id: string | null;
  readonly email: string | null;
}

/** The maximum lengths of an id and an e-mail address, in characters. */
export const LONGEST_ID = 40;
export const LONGEST_EMAIL = 100;

/** Null if the name is invalid. An id or e-mail that is unreadable or too long becomes null. */
export function tidyEntry({ name: raw, id, email }: RosterEntry): RosterEntry | null {
  const name = tidyName(raw);
  return name === null
    ? null
    : { name, id: tidyText(id ?? '', LONGEST_ID), email: tidyText(email ?? '', LONGEST_EMAIL) };
}

/** Two keys without accents: the words joined as written, and the words in alphabetical order. */
function looseKeys(text: string): readonly string[] {
  const words = plainKey(text).split(/[\s,]+/);
  return [words.join(''), words.toSorted().join(' ')];
}

/**
 * Finds the entry for a typed name: the exact match, or else the only loose match. With `ids`, an id or an e-mail also
 * matches. That mode is only for the instructor, because students must not be able to probe ids.
 */
export function entryFinder(
  roster: readonly RosterEntry[],
  by: 'names' | 'ids',
): (name: string | null) => RosterEntry | null {
  const exact = new Map(roster.map((entry) => [nameKey(entry.name), entry]));
  const near = new Map<string, RosterEntry | null>();
  for (const entry of roster) {
    const texts = by === 'ids' ? [entry.name, entry.id, entry.email] : [entry.name];
    for (const key of new Set(texts.filter((text) => text !== null).flatMap(looseKeys)))
      near.set(key, near.has(key) ? null : entry);
  }
  const nearTo = (name: string) =>
    looseKeys(name)
      .map((key) => near.get(key))
      .find((entry) => entry !== undefined);
  return (name) => (name === null || roster.length === 0 ? null : (exact.get(nameKey(name)) ?? nearTo(name) ?? null));
}

/** Maps roster entries to the people who came. If two people match, the exact name wins, or else the first person. */
export function matchRoster<One extends { readonly name: string | null }>(
  roster: readonly RosterEntry[],
  people: readonly One[],
): ReadonlyMap<RosterEntry, One> {
  const entryOf = entryFinder(roster, 'ids');
  const come = new Map<RosterEntry, One>();
  for (const one of people) {
    const entry = entryOf(one.name);
    if (entry !== null && (!come.has(entry) || sameName(entry.name, one.name ?? ''))) come.set(entry, one);
  }
  return come;
}

const ROW = /^r\d+$/;

/** The roster as stored: `r1` is a name, and `r1.id` and `r1.email` belong to that name. */
export function rosterRows(roster: readonly RosterEntry[]): ReadonlyMap<string, string> {
  return new Map(
    roster.flatMap(({ name, id, email }, i) => {
      const row = `r${i + 1}`;
      const all = [[row, name] as const, [`${row}.id`, id] as const, [`${row}.email`, email] as const];
      return all.flatMap(([key, text]) => (text === null ? [] : [[key, text] as const]));
    }),
  );
}

/** Older rosters have only names. */
export function rosterIn(rows: ReadonlyMap<string, string>): readonly RosterEntry[] {
  return [...rows].flatMap(([row, name]) =>
    ROW.test(row) ? [{ name, id: rows.get(`${row}.id`) ?? null, email: rows.get(`${row}.email`) ?? null }] : [],
  );
}
