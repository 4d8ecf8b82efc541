/**
 * Matches an upload with the stored roster where the two write a student differently. The server recognises only exact
 * identifiers and names, so a matched student is sent as the roster has them.
 */
import { grouped } from '#shared/class/base/collections.ts';
import {
  identifiersOf,
  recognise,
  rosterKeysOf,
  type RosterCorrection,
  type RosterEntry,
} from '#shared/class/people/roster/roster.ts';
import { plainKey } from '#shared/engine/room/names.ts';
import { unpadded } from './roster-numbers.ts';
import { IDENTIFIER_FIELDS } from './roster-repeats.ts';
import { splitSuffix, type Roster } from './roster.ts';

/** An uploaded student whom the server would add, and the stored students who seem to be the same person. */
export interface Lookalike {
  readonly entry: RosterEntry;
  readonly stored: readonly RosterEntry[];
}

interface MatchOptions {
  readonly mode: 'add' | 'replace';
  /** If false, lookalikes are new students. */
  readonly mergesLookalikes: boolean;
}

interface MatchedList extends Pick<Roster, 'students' | 'groupCells' | 'leftOut'> {
  readonly lookalikes: readonly Lookalike[];
  /** These give stored lookalikes the identifiers that they are sent with, such as an ID with its zeros back. */
  readonly corrections: readonly RosterCorrection[];
}

export function matchedWith(
  stored: readonly RosterEntry[],
  { students, groupCells, leftOut, namedByProfile }: Roster,
  { mode, mergesLookalikes }: MatchOptions,
): MatchedList {
  const isNamed = (entry: RosterEntry): boolean => hasName(entry) && !namedByProfile.has(entry);
  const known = new Map([...recognise(stored, students, mode)].map(([old, entry]) => [entry, old]));
  const taken = new Set(known.values());
  const candidates = lookalikesAmong(
    stored.filter((old) => !taken.has(old)),
    students.filter((entry) => !known.has(entry)),
    isNamed,
  );
  const clear = clearMatches(candidates);
  // An unclear row can't be left out of a list that replaces the roster, or its student would be on neither.
  const lookalikes = candidates.filter(({ entry }) => mode === 'add' || clear.has(entry));
  const merged = mergesLookalikes ? clear : new Map<RosterEntry, RosterEntry>();
  const unclear = new Set(lookalikes.flatMap(({ entry }) => (mergesLookalikes && !clear.has(entry) ? [entry] : [])));

  const asSent = (entry: RosterEntry): RosterEntry => {
    const lookalike = merged.get(entry);
    if (lookalike !== undefined) return asStored(entry, lookalike);
    const old = known.get(entry);
    if (old === undefined) return entry;
    const named = isNamed(entry) ? entry : withNameOf(old, entry);
    return { ...named, id: fuller(entry.id, old.id), username: fuller(entry.username, old.username) };
  };
  const leavers = clearMatches(lookalikesAmong(stored, leftOut, isNamed));
  return {
    students: students.filter((entry) => !unclear.has(entry)).map(asSent),
    groupCells: students.flatMap((entry, i) => (unclear.has(entry) ? [] : [groupCells[i] ?? []])),
    leftOut: leftOut.map((entry) => leavers.get(entry) ?? entry),
    lookalikes,
    corrections: correctionsFor(stored, merged),
  };
}

/** In a list without names, an identifier stands in for the name. */
const hasName = (entry: RosterEntry): boolean =>
  !identifiersOf(entry).some((one) => unpadded(one) === unpadded(entry.name));

function withNameOf(old: RosterEntry, entry: RosterEntry): RosterEntry {
  if (!hasName(old) && hasName(entry)) return entry;
  const { family, ...rest } = entry;
  const kept = old.family ?? (old.name === entry.name ? family : undefined);
  return { ...rest, name: old.name, ...(kept !== undefined && { family: kept }) };
}

function asStored(entry: RosterEntry, old: RosterEntry): RosterEntry {
  return {
    ...withNameOf(old, entry),
    id: fuller(entry.id ?? old.id, old.id),
    email: entry.email ?? old.email,
    username: fuller(entry.username ?? old.username, old.username),
  };
}

function correctionsFor(
  stored: readonly RosterEntry[],
  matches: ReadonlyMap<RosterEntry, RosterEntry>,
): readonly RosterCorrection[] {
  const keys = rosterKeysOf(stored);
  return [...matches].flatMap(([entry, old]) => {
    const { id, username } = asStored(entry, old);
    const key = keys[stored.indexOf(old)] ?? '';
    return id === old.id && username === old.username ? [] : [{ key, name: old.name, id, username }];
  });
}

/** An identifier as a spreadsheet would store it: a number loses its dashes and leading zeros. */
const numberKey = (identifier: string): string => unpadded(identifier.replaceAll(/(\d)-(?=\d)/g, '$1'));
/** A spreadsheet keeps 15 digits of a number, and writes zeros for the rest. */
const truncated = (key: string): string => (/^\d+$/.test(key) ? key.slice(0, 15).padEnd(key.length, '0') : key);
const isSameKey = (a: string, b: string): boolean => a === b || a === truncated(b) || b === truncated(a);

/** The uploaded identifier, unless it is the stored one with something lost. */
function fuller(uploaded: string | null, stored: string | null): string | null {
  if (uploaded === null || stored === null) return uploaded;
  const key = numberKey(uploaded);
  const storedKey = numberKey(stored);
  const hasLost = key === storedKey ? uploaded.length < stored.length : key === truncated(storedKey);
  return hasLost ? stored : uploaded;
}

/** What an entry is compared by. */
interface Traits {
  readonly entry: RosterEntry;
  /** The key of each of `IDENTIFIER_FIELDS`, or an empty text. */
  readonly keys: readonly string[];
  /** The ID, the username and what precedes the @, which schools often use for one another. */
  readonly logins: readonly string[];
  /** The name's words in alphabetical order, without accents or a suffix. */
  readonly words: readonly string[];
  readonly suffix: string;
  readonly isNamed: boolean;
}

function traitsOf(entry: RosterEntry, isNamed: boolean): Traits {
  const [bare, suffix] = splitSuffix(entry.name, true);
  const words = plainKey(bare).match(/[\p{L}\p{M}\p{N}]+/gu) ?? [plainKey(bare)];
  return {
    entry,
    keys: IDENTIFIER_FIELDS.map((field) => numberKey(entry[field] ?? '')),
    logins: identifiersOf(entry).map((identifier) => numberKey(identifier.replace(/@.*/, ''))),
    words: words.toSorted(),
    suffix,
    isNamed,
  };
}

/** The strongest identifier that both have decides, if the names allow it. Without one, a login or the name does. */
function seemSame(a: Traits, b: Traits): boolean {
  const namesFit = !a.isNamed || !b.isNamed || a.words.some((word) => b.words.includes(word));
  const strongest = a.keys.findIndex((key, i) => key !== '' && b.keys[i] !== '');
  if (strongest !== -1) return namesFit && isSameKey(a.keys[strongest] ?? '', b.keys[strongest] ?? '');
  if (namesFit && a.logins.some((login) => b.logins.includes(login))) return true;
  const suffixesDiffer = a.suffix !== '' && b.suffix !== '' && a.suffix !== b.suffix;
  return !suffixesDiffer && a.words.join() === b.words.join();
}

function lookalikesAmong(
  stored: readonly RosterEntry[],
  uploaded: readonly RosterEntry[],
  isNamed: (entry: RosterEntry) => boolean,
): readonly Lookalike[] {
  const olds = stored.map((entry) => traitsOf(entry, hasName(entry)));
  return uploaded.flatMap((entry) => {
    const traits = traitsOf(entry, isNamed(entry));
    const alike = olds.filter((old) => seemSame(old, traits));
    return alike.length === 0 ? [] : [{ entry, stored: alike.map((old) => old.entry) }];
  });
}

/** Maps each uploaded entry to its stored one, where neither resembles anybody else. */
function clearMatches(lookalikes: readonly Lookalike[]): ReadonlyMap<RosterEntry, RosterEntry> {
  const rivals = grouped(lookalikes, ({ stored }) => stored);
  return new Map(
    lookalikes.flatMap(({ entry, stored: [old, ...others] }) =>
      old !== undefined && others.length === 0 && rivals.get(old)?.length === 1 ? [[entry, old] as const] : [],
    ),
  );
}
