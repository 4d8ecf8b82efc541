/**
 * Matches an upload with the stored roster where the two write a student differently. The server recognises only exact
 * identifiers and names, so a matched student is sent as the roster has them.
 */
import { grouped } from '#shared/class/base/collections.ts';
import {
  identifiersOf,
  recognise,
  rosterKeysOf,
  sameAccount,
  type RosterCorrection,
  type RosterEntry,
  type StudentKey,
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

/** An uploaded student whose address or other identifier differs from a stored one's. Only the instructor knows whether it has changed. */
export interface IdentityQuestion extends Lookalike {
  /** Null: a different student. Undefined until the instructor has said. */
  readonly answer: RosterEntry | null | undefined;
}

interface MatchOptions {
  readonly mode: 'add' | 'replace';
  /** If false, lookalikes are new students. */
  readonly mergesLookalikes: boolean;
  /** For an uploaded student, the key of the stored one who is the same person, or null if nobody is. */
  readonly answerFor?: (entry: RosterEntry) => StudentKey | null | undefined;
  /** The LMS accounts that match by nothing else. */
  readonly apart?: readonly string[];
}

export type UploadedList = Pick<Roster, 'students' | 'groupCells' | 'leftOut' | 'namedByProfile'>;

interface MatchedList extends Omit<UploadedList, 'namedByProfile'> {
  /** Each of `students` as the list has them. */
  readonly written: readonly RosterEntry[];
  readonly lookalikes: readonly Lookalike[];
  readonly questions: readonly IdentityQuestion[];
  /** These give stored students the identifiers that they are sent with, such as an ID with its zeros back or a new address. */
  readonly corrections: readonly RosterCorrection[];
}

export function matchedWith(
  stored: readonly RosterEntry[],
  { students, groupCells, leftOut, namedByProfile }: UploadedList,
  { mode, mergesLookalikes, answerFor, apart = [] }: MatchOptions,
): MatchedList {
  const isNamed = (entry: RosterEntry): boolean => hasName(entry) && !namedByProfile.has(entry);
  const known = new Map([...recognise(stored, students, mode, apart)].map(([old, entry]) => [entry, old]));
  const taken = new Set(known.values());
  const olds = stored.filter((old) => !taken.has(old));
  const news = students.filter((entry) => !known.has(entry) && !apart.includes(entry.lmsId ?? ''));
  const candidates = lookalikesAmong(olds, news, isNamed, seemSame);
  const clear = clearMatches(candidates);
  // An unclear row can't be left out of a list that replaces the roster, or its student would be on neither.
  const lookalikes = candidates.filter(({ entry }) => mode === 'add' || clear.has(entry));
  const unclear = new Set(lookalikes.flatMap(({ entry }) => (mergesLookalikes && !clear.has(entry) ? [entry] : [])));
  const changed = lookalikesAmong(
    olds.filter((old) => !lookalikes.some((one) => one.stored.includes(old))),
    news.filter((entry) => !lookalikes.some((one) => one.entry === entry)),
    isNamed,
    mayHaveChanged,
  );
  const questions = answered(changed, stored, answerFor);
  const merged = new Map([
    ...(mergesLookalikes ? clear : []),
    ...questions.flatMap(({ entry, answer }) => (answer ? [[entry, answer] as const] : [])),
  ]);

  const asSent = (entry: RosterEntry): RosterEntry => {
    const lookalike = merged.get(entry);
    if (lookalike !== undefined) return asStored(entry, lookalike);
    const old = known.get(entry);
    if (old === undefined) return entry;
    const named = isNamed(entry) ? entry : withNameOf(old, entry);
    return { ...named, id: fuller(entry.id, old.id), username: fuller(entry.username, old.username) };
  };
  const leavers = clearMatches(lookalikesAmong(stored, leftOut, isNamed, seemSame));
  const written = students.filter((entry) => !unclear.has(entry));
  return {
    students: written.map(asSent),
    written,
    groupCells: students.flatMap((entry, i) => (unclear.has(entry) ? [] : [groupCells[i] ?? []])),
    leftOut: leftOut.map((entry) => leavers.get(entry) ?? entry),
    lookalikes,
    questions,
    corrections: correctionsFor(stored, merged),
  };
}

/** A stored student can be the answer to only one question. A later question with the same answer stays open. */
function answered(
  changed: readonly Lookalike[],
  roster: readonly RosterEntry[],
  answerFor: MatchOptions['answerFor'],
): readonly IdentityQuestion[] {
  const keys = rosterKeysOf(roster);
  const free = new Set(roster);
  return changed.map(({ entry, stored }) => {
    const key = answerFor?.(entry);
    const answer = key === null ? null : stored.find((old) => keys[roster.indexOf(old)] === key && free.delete(old));
    return { entry, stored, answer };
  });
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
    const { id, email, username } = asStored(entry, old);
    if (id === old.id && email === old.email && username === old.username) return [];
    const key = keys[stored.indexOf(old)] ?? '';
    return [{ key, name: old.name, id, username, ...(email !== old.email && { email }) }];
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

const namesFit = (a: Traits, b: Traits): boolean =>
  !a.isNamed || !b.isNamed || a.words.some((word) => b.words.includes(word));

const shareLogin = (a: Traits, b: Traits): boolean => a.logins.some((login) => b.logins.includes(login));

function shareName(a: Traits, b: Traits): boolean {
  const suffixesDiffer = a.suffix !== '' && b.suffix !== '' && a.suffix !== b.suffix;
  return !suffixesDiffer && a.words.length === b.words.length && a.words.every((word, i) => word === b.words[i]);
}

/** The index in `IDENTIFIER_FIELDS` of the strongest identifier that both have, or -1. */
const strongestOf = (a: Traits, b: Traits): number => a.keys.findIndex((key, i) => key !== '' && b.keys[i] !== '');

/** The strongest identifier that both have decides, if the names allow it. Without one, a login or the name does. */
function seemSame(a: Traits, b: Traits): boolean {
  const strongest = strongestOf(a, b);
  if (strongest !== -1) return namesFit(a, b) && isSameKey(a.keys[strongest] ?? '', b.keys[strongest] ?? '');
  return (namesFit(a, b) && shareLogin(a, b)) || shareName(a, b);
}

/** Addresses and usernames change, so the same name is enough. IDs hardly do, so another one needs the same login as well. */
function mayHaveChanged(a: Traits, b: Traits): boolean {
  const differing = IDENTIFIER_FIELDS[strongestOf(a, b)];
  if (differing === undefined || differing === 'canvasId') return false;
  return (namesFit(a, b) && shareLogin(a, b)) || (differing !== 'id' && shareName(a, b));
}

function lookalikesAmong(
  stored: readonly RosterEntry[],
  uploaded: readonly RosterEntry[],
  isNamed: (entry: RosterEntry) => boolean,
  areAlike: typeof seemSame,
): readonly Lookalike[] {
  const olds = stored.map((entry) => traitsOf(entry, hasName(entry)));
  return uploaded.flatMap((entry) => {
    const traits = traitsOf(entry, isNamed(entry));
    const alike = olds.filter((old) => areAlike(old, traits) && sameAccount(old.entry, entry) !== false);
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
