/** The register as rows of the store, and the records that are made from the rosters and names of earlier releases. */
import { nameKey, sameName } from '#shared/engine/room/names.ts';
import { grouped, memo } from '../../base/collections.ts';
import { isMeetingPseudonym, type CampusUser, type RecordId } from '../../base/people.ts';
import { indexRoster } from '../roster/identify.ts';
import { byArrival, type NameOf, type Register, type StoredRecord } from './records.ts';
import { IDENTIFIERS, rosterKeysOf, type PersonDigests, type RosterEntry, type StudentKey } from '../roster/roster.ts';

type Rows = ReadonlyMap<string, string>;

export const COUNTER_ROW_KEY = 'records';
export const PREFIX = 'record ';
export const WAITING = 'waiting ';
export const LEFT_OUT_ROW_KEY = 'left out';

/** Rows without this field are from release 0.12.0 or earlier. */
const FORMAT = 2;

/** A record is never changed in place, so it is serialised only once. */
const TEXTS = new WeakMap<StoredRecord, string>();

const ROWS = memo<Rows>();

/** The register's rows. They are cached, so the same register returns the same map. */
export const rowsOfRegister = (register: Register): Rows => ROWS([register], () => serialise(register));

function serialise({ stored, numbered, waiting = [], leftOut = [] }: Register): Rows {
  const rows = new Map(numbered === 0 ? [] : [[COUNTER_ROW_KEY, String(numbered)]]);
  for (const part of stored.values()) {
    const text = TEXTS.get(part) ?? JSON.stringify(part.earlier ? part : { ...part, format: FORMAT });
    TEXTS.set(part, text);
    rows.set(PREFIX + part.id, text);
  }
  for (const account of waiting) rows.set(WAITING + account.person, JSON.stringify(account));
  if (leftOut.length > 0) rows.set(LEFT_OUT_ROW_KEY, JSON.stringify(leftOut));
  return rows;
}

const MAX_CHARACTERS = 8 * 1024 * 1024;

/** Records aren't in the log, so they need a size limit of their own. It has room for a note in every cell of a term. */
export function isRegisterFull(register: Register): boolean {
  return [...rowsOfRegister(register).values()].reduce((sum, { length }) => sum + length, 0) > MAX_CHARACTERS;
}

export function recordsInRows(rows: Rows): readonly StoredRecord[] {
  return [...rows].flatMap(([row, text]) => (row.startsWith(PREFIX) ? [recordInRow(text)] : []));
}

function recordInRow(text: string): StoredRecord {
  const { format, ...record } = JSON.parse(text) as StoredRecord & { readonly format?: number };
  return format === FORMAT ? record : { ...record, earlier: true };
}

/** A quotation mark within a text is escaped, so this matches only the field. */
export const isDamagedRecord = (text: string): boolean => text.includes('"damaged":');

/**
 * Reads the register from its rows. `pseudonyms`: all that appear in the log. Those without a stored record are matched
 * as release 0.3.0 matched them, so they stay in the same rows of the gradebook.
 */
export function registerFromRows(rows: Rows, pseudonyms: Iterable<string>, nameOf: NameOf): Register {
  const known = [...recordsInRows(rows).toSorted((a, b) => byArrival(a.id, b.id)), ...earlierRoster(rows)];
  const stored = new Map(known.map((part) => [part.id, part]));
  const owned = new Set(known.flatMap((part) => part.pseudonyms));
  const strays = [...pseudonyms].filter((who) => !owned.has(who)).sort(byArrival);
  const matched = strays.length === 0 ? new Map<string, RecordId>() : matchesOf(strays, known, rows, nameOf);
  // In earlier releases, pseudonyms off the roster were one student if they had the same name.
  const byName = new Map<string, RecordId>();
  for (const who of strays) {
    const name = nameOf(who);
    const label = name === null ? who : `name ${nameKey(name)}`;
    const id = matched.get(who) ?? byName.get(label) ?? `r${who}`;
    if (!matched.has(who)) byName.set(label, id);
    const part = stored.get(id) ?? { id, pseudonyms: [], earlier: true, ...keyedApart(rows.get(who), name) };
    stored.set(id, { ...part, pseudonyms: [...part.pseudonyms, who] });
  }
  const numbers = known.map(({ id }) => Number(id.slice(1)) || 0);
  const waiting = [...rows].flatMap(([row, text]) => (row.startsWith(WAITING) ? [JSON.parse(text) as CampusUser] : []));
  const leftOut = rows.get(LEFT_OUT_ROW_KEY);
  return {
    stored,
    numbered: Math.max(Number(rows.get(COUNTER_ROW_KEY) ?? 0), ...numbers),
    ...(waiting.length > 0 && { waiting }),
    ...(leftOut !== undefined && { leftOut: JSON.parse(leftOut) as PersonDigests[] }),
  };
}

/** Up to 0.3.0, the row `r1` was a name, and `r1.id`, `r1.email` and `r1.username` belonged to it. */
function earlierRoster(rows: Rows): readonly StoredRecord[] {
  return [...rows].flatMap(([id, name]) => {
    if (!/^r\d+$/.test(id)) return [];
    const field = (which: string): string | null => rows.get(`${id}.${which}`) ?? null;
    const entry = { name, id: field('id'), email: field('email'), username: field('username') };
    return [{ id, pseudonyms: [], entry, line: Number(id.slice(1)), earlier: true }];
  });
}

/** Matches pseudonyms to entries as earlier releases did: by the key in the row named after the pseudonym, or else by name. */
function matchesOf(strays: readonly string[], known: readonly StoredRecord[], rows: Rows, nameOf: NameOf) {
  const lines = known.filter(({ line }) => line !== undefined).sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  const roster = lines.flatMap(({ entry }) => entry ?? []);
  const byKey = new Map(rosterKeysOf(roster).map((key, i) => [key, roster[i]]));
  const index = indexRoster(roster);
  const spelledAs = spellingIndex(roster);
  const claims = strays.map((who) => {
    const key = rows.get(who);
    const name = nameOf(who) ?? '';
    const entry = key === undefined ? index.only(name) : (byKey.get(key) ?? null);
    if (entry === null && key === undefined) return { who, entry: spelledAs(name), rank: null };
    const rank = key === undefined ? Number(sameName(entry?.name ?? '', name)) : 2;
    // In earlier releases, an entry could match several homework pseudonyms, but only one from meetings.
    return { who, entry, rank: isMeetingPseudonym(who) ? rank : null };
  });
  const matched = new Map<string, RecordId>();
  for (const [entry, own] of grouped(claims, (claim) => [claim.entry])) {
    const id = lines.find((line) => line.entry === entry)?.id;
    const [best] = own.filter(({ rank }) => rank !== null).sort((a, b) => (b.rank ?? 0) - (a.rank ?? 0));
    for (const claim of own)
      if (id !== undefined && (claim.rank === null || claim === best)) matched.set(claim.who, id);
  }
  return matched;
}

/** Release 0.2.0 told names apart by their apostrophes, hyphens and dots, and gave out grades on that basis. */
function spellingIndex(roster: readonly RosterEntry[]): (name: string) => RosterEntry | null {
  const spellings = (name: string): readonly string[] => {
    const exact = name.normalize('NFKC').toUpperCase();
    const words = exact
      .normalize('NFD')
      .replaceAll(/[\u0300-\u036F]/g, '')
      .split(/[\s,]+/);
    return [`=${exact}`, words.join(''), words.toSorted().join(' ')];
  };
  const groups = grouped(roster, ({ name }) => spellings(name));
  return (name) => {
    const [entry = null, ...others] =
      spellings(name)
        .map((key) => groups.get(key))
        .find(Boolean) ?? [];
    return others.length === 0 ? entry : null;
  };
}

/** In earlier releases, a key that fit no entry kept its student from matching a namesake until their own entry returned. */
function keyedApart(key: StudentKey | undefined, name: string | null): Pick<StoredRecord, 'apart' | 'entry'> {
  if (key === undefined) return {};
  const field = IDENTIFIERS.find((one) => key.startsWith(`${one}:`));
  if (field === undefined || name === null) return { apart: true };
  return { apart: true, entry: { name, id: null, email: null, username: null, [field]: key.slice(field.length + 1) } };
}
