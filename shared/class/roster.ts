/** The roster of a class: who is to come, and how the school's own system knows them. It is kept with the names. */
import { nameKey, plainKey, sameName, tidyName, tidyText } from '../room/names.ts';

export interface RosterEntry {
  readonly name: string;
  /** As the list has it, such as a student's number; null where it has none. */
  readonly id: string | null;
  readonly email: string | null;
}

/** Characters of an id, and of an e-mail. */
export const LONGEST_ID = 40;
export const LONGEST_EMAIL = 100;

/** Null where nobody can be called so. What is no id, or too long for one, is left out. */
export function tidyEntry({ name: raw, id, email }: RosterEntry): RosterEntry | null {
  const name = tidyName(raw);
  return name === null
    ? null
    : { name, id: tidyText(id ?? '', LONGEST_ID), email: tidyText(email ?? '', LONGEST_EMAIL) };
}

/** Without accents and spaces: as it is written, and with its words in the order of the alphabet. */
function looseKeys(text: string): readonly string[] {
  const words = plainKey(text).split(/[\s,]+/);
  return [words.join(''), words.toSorted().join(' ')];
}

/**
 * Finds the line that a typed name means: the same name, or else the only line that fits loosely. `ids`: an id or an
 * e-mail fits, too. That is for the instructor alone: a student must not be able to try ids out.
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

/** Who has come for each line. Of two who fit, it is the one with its very name, or else the first. */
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

/** As the store keeps it: `r1` is a name, `r1.id` and `r1.email` are what belongs to it. */
export function rosterRows(roster: readonly RosterEntry[]): ReadonlyMap<string, string> {
  return new Map(
    roster.flatMap(({ name, id, email }, i) => {
      const row = `r${i + 1}`;
      const all = [[row, name] as const, [`${row}.id`, id] as const, [`${row}.email`, email] as const];
      return all.flatMap(([key, text]) => (text === null ? [] : [[key, text] as const]));
    }),
  );
}

/** Older ones have names alone. */
export function rosterIn(rows: ReadonlyMap<string, string>): readonly RosterEntry[] {
  return [...rows].flatMap(([row, name]) =>
    ROW.test(row) ? [{ name, id: rows.get(`${row}.id`) ?? null, email: rows.get(`${row}.email`) ?? null }] : [],
  );
}
