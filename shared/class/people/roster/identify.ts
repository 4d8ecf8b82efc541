/**
 * Matches people to student records. A name is only a label: it is matched to a record once, when somebody joins or when
 * the roster arrives, and from then on the record identifies them.
 */
import { MAX_NAMES, nameKey, plainKey, sameName, withoutNumber } from '#shared/engine/room/names.ts';
import { grouped, memo } from '../../base/collections.ts';
import { hasAccount } from '../records/accounts.ts';
import { clashesBetween } from '../records/adjustments.ts';
import {
  dormantRecords,
  isTaken,
  isUnusedRecord,
  personalLinkOf,
  recordListedAs,
  recordOf,
  recordsIn,
  rosterOf,
  withRecords,
  type NameOf,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from '../records/records.ts';
import {
  correctedRoster,
  filledIn,
  identifierKey,
  identifiersOf,
  keptColumns,
  recognise,
  rosterChange,
  type RosterCorrection,
  type RosterEntry,
  type Unticked,
  type UploadMode,
} from './roster.ts';
import { withLeftOut } from './left-out.ts';
import { mergeRecordInto } from '../records/merges.ts';
import type { Joined } from '../../base/people.ts';

export interface RosterIndex {
  /** The entries with this name, or else those that differ from it only in accents, punctuation or word order. */
  readonly called: (name: string) => readonly RosterEntry[];
  readonly identifiedBy: (identifier: string) => readonly RosterEntry[];
  /** The entry whose name this is, or else whose identifier. Null unless exactly one fits. */
  readonly only: (typed: string) => RosterEntry | null;
}

const ROSTERS = memo<RosterIndex>();

export const indexRoster = (roster: readonly RosterEntry[]): RosterIndex => ROSTERS([roster], () => buildIndex(roster));

function buildIndex(roster: readonly RosterEntry[]): RosterIndex {
  const exact = grouped(roster, (entry) => spellingsOf(entry).exact);
  const loose = grouped(roster, (entry) => spellingsOf(entry).loose);
  const identified = grouped(roster, (entry) => spellingsOf(entry).identifiers);
  const identifiedBy = (identifier: string) => identified.get(identifierKey(identifier)) ?? [];
  const called = (name: string) =>
    exact.get(nameKey(name)) ??
    looseKeys(name)
      .map((key) => loose.get(key))
      .find(Boolean) ??
    [];
  const only = (typed: string): RosterEntry | null => {
    const [entry = null, ...others] = called(typed).length > 0 ? called(typed) : identifiedBy(typed);
    return others.length === 0 ? entry : null;
  };
  return { called, identifiedBy, only };
}

type Spellings = Readonly<Record<'exact' | 'loose' | 'identifiers', readonly string[]>>;

/** An upload indexes the roster several times, so each entry is normalised only once. */
const SPELLINGS = new WeakMap<RosterEntry, Spellings>();

function spellingsOf(entry: RosterEntry): Spellings {
  const spellings = SPELLINGS.get(entry) ?? {
    exact: [nameKey(entry.name)],
    loose: looseKeys(entry.name),
    identifiers: identifiersOf(entry).map(identifierKey),
  };
  SPELLINGS.set(entry, spellings);
  return spellings;
}

/** Two keys without accents or punctuation: the words joined as written, and the words in alphabetical order. */
export function looseKeys(name: string): readonly string[] {
  const words = plainKey(name)
    .replaceAll("'", '')
    .split(/[\s,.·-]+/)
    .filter(Boolean);
  return [words.join(''), words.toSorted().join(' ')];
}

/** Whether two names differ only in case, accents, punctuation or word order. */
export function isRespelling(one: string, other: string): boolean {
  const keys = looseKeys(other);
  return looseKeys(one).some((key) => keys.includes(key));
}

/** Whether two labels are respellings, apart from the numbers that tell namesakes apart. */
export function isSameLabel(one: string, other: string): boolean {
  return isRespelling(withoutNumber(one), withoutNumber(other));
}

/** The names that people have typed. */
export interface TypedNames {
  readonly of: NameOf;
  /** The pseudonyms whose names are the same label as this one. */
  readonly alike: (name: string) => readonly string[];
}

/** Whether a student has typed one of this entry's identifiers in place of a name. */
export function isIdentifierOf(entry: RosterEntry, typed: string): boolean {
  return identifiersOf(entry).map(identifierKey).includes(identifierKey(typed));
}

export interface SelfIdentification {
  readonly name: string;
  /** Their id, e-mail address or username. Null: they were asked for it, and have none to give. */
  readonly identifier?: string | null;
  /** They say that they are not the student who already has this name. */
  readonly namesake?: boolean;
}

export type IdentityMatch =
  /** Several students on the roster have this name, and an identifier must say which one this is. */
  | { readonly is: 'ambiguous' }
  /** The identifier belongs to nobody with this name. */
  | { readonly is: 'mistaken' }
  | {
      readonly is: 'settled';
      /** The students who may be this person, the likeliest first. */
      readonly fits: readonly StudentRecord[];
      readonly isListed: boolean;
    };

/** Works out which student is joining. An identifier may stand in place of a name, and tells namesakes on the roster apart. */
export function identify(
  register: Register,
  typed: TypedNames,
  { name, identifier }: SelfIdentification,
): IdentityMatch {
  const roster = indexRoster(rosterOf(register));
  const holders = (entries: readonly (RosterEntry | null)[]) =>
    entries.flatMap((entry) => (entry && recordListedAs(register, entry)) ?? []);
  const called = [name, withoutNumber(name)].map(roster.called).find(({ length }) => length > 0) ?? [];
  const mustProve = called.length > 1 && called.some((entry) => identifiersOf(entry).length > 0);
  if (mustProve && identifier === undefined) return { is: 'ambiguous' };
  const isMeant = (entry: RosterEntry): boolean =>
    typeof identifier === 'string'
      ? roster.identifiedBy(identifier).includes(entry)
      : identifiersOf(entry).length === 0;
  const entries = mustProve ? called.filter(isMeant) : called;
  if (mustProve && typeof identifier === 'string' && entries.length === 0) return { is: 'mistaken' };

  const uses = ({ pseudonyms }: StudentRecord, isSame: typeof sameName): boolean =>
    pseudonyms.some((who) => isSame(typed.of(who) ?? '', name));
  const users = new Set(typed.alike(name).flatMap((who) => recordOf(register, who) ?? []));
  const others = [...users].filter((one) => (one.listed === null || called.length === 0) && uses(one, isSameLabel));
  // "Ann (2)" says which Ann is meant. A plain name means the roster's Ann before any other.
  const exact = withoutNumber(name) === name ? 1 : 4;
  const rank = (one: StudentRecord): number => (uses(one, sameName) ? exact : 0) + (one.listed === null ? 0 : 2);
  const fits = new Set([...holders(called.length > 0 ? entries : [roster.only(name)]), ...others]);
  return { is: 'settled', isListed: called.length > 0, fits: [...fits].sort((a, b) => rank(b) - rank(a)) };
}

export function withCorrections(register: Register, corrections: readonly RosterCorrection[]): Register {
  const roster = correctedRoster(rosterOf(register), corrections);
  // The students on the roster come first, in its order.
  const changed = recordsIn(register).flatMap(({ parts: [own] }, i) => {
    const entry = roster[i];
    return entry === undefined || entry === own.entry ? [] : [{ ...own, entry }];
  });
  return changed.length === 0 ? register : withRecords(register, changed);
}

/** The register after an upload. Students who leave the roster keep their work, and get their entry back if it returns. */
export function withRoster(
  register: Register,
  nameOf: NameOf,
  uploaded: readonly RosterEntry[],
  mode: UploadMode,
  { now, leftOut = [], apart = [] }: Unticked & { readonly now?: Joined } = {},
): Register {
  const records = [...recordsIn(register), ...dormantRecords(register)];
  const dropped = records.flatMap(({ listed, parts }) => (listed === null ? (parts[0].entry ?? []) : []));
  const before = rosterOf(register);
  // An account that has been taken off returns to its own record, whomever on the roster it resembles.
  const returning = dropped.flatMap(({ lmsId }) => lmsId ?? []);
  const change = rosterChange(before, uploaded, mode, { leftOut, apart: [...apart, ...returning] });
  const { roster, added, earlier } = change;
  const returned = new Map([...recognise(dropped, added, 'replace', apart)].map(([old, entry]) => [entry, old]));
  // After the roster has been removed, the next list starts afresh.
  const kept = before.length === 0 ? [] : keptColumns(uploaded, mode);
  const owners = new Map(records.map(({ parts: [own] }) => [own.entry, own]));
  // A class's first roster counts from the start.
  const joined = records.some(({ parts }) => parts[0].entry) ? now : undefined;
  let { numbered } = register;
  const lines = roster.map((listed, line): StoredRecord => {
    const former = returned.get(listed);
    const old = earlier.get(listed) ?? former;
    const entry = former === undefined ? listed : filledIn(listed, former, kept);
    return { ...((old && owners.get(old)) ?? { id: `r${(numbered += 1)}`, pseudonyms: [], joined }), entry, line };
  });
  const ticked = roster.flatMap((entry, line) => {
    const old = earlier.get(entry);
    return old === undefined || old.lmsId !== entry.lmsId ? (lines[line]?.entry ?? []) : [];
  });
  const listedIds = new Set(lines.map(({ id }) => id));
  const others = records.filter(({ id }) => !listedIds.has(id));
  // Links that were already sent must survive an upload of the wrong file. Removing the roster erases them.
  const linked = others.filter((one) => roster.length > 0 && isUnusedRecord(one) && personalLinkOf(one) !== null);
  const spared = linked.slice(0, 2 * MAX_NAMES);
  const next = withRecords(
    { ...withLeftOut(register, ticked, change.leftOut), numbered },
    [...lines, ...others.flatMap(({ listed, parts: [own] }) => (listed ? [{ ...own, line: undefined }] : []))],
    others.flatMap((one) => (isUnusedRecord(one) && !spared.includes(one) ? one.parts.map(({ id }) => id) : [])),
  );
  return withEarlyComers(next, nameOf, register, apart);
}

/** Matches students who joined before their roster entry was uploaded. Exact names go first, and only an entry that nobody has used is matched. */
function withEarlyComers(register: Register, nameOf: NameOf, before: Register, apart: readonly string[]): Register {
  const roster = indexRoster(rosterOf(register));
  const matches = recordsIn(register).flatMap((record) => {
    const [own] = record.parts;
    // A campus account must never be matched to a roster entry by name.
    if (own.entry !== undefined || own.apart || hasAccount(record)) return [];
    const names = record.pseudonyms.flatMap((who) => nameOf(who) ?? []);
    const [entry, ...others] = new Set(names.flatMap((name) => roster.only(name) ?? []));
    if (entry === undefined || others.length > 0) return [];
    return [{ record, entry, isExact: names.some((name) => sameName(name, entry.name)) }];
  });
  return matches
    .sort((a, b) => Number(b.isExact) - Number(a.isExact))
    .reduce((now, { record, entry }) => {
      const [own] = record.parts;
      if (apart.includes(entry.lmsId ?? '')) return withRecords(now, [{ ...own, apart: true }]);
      const target = recordListedAs(now, entry);
      if (target === null || isTaken(target)) return now;
      // Don't merge automatically if something that the instructor entered would stop counting. Only they can accept that.
      if (clashesBetween(target, record).length > 0) return now;
      const [line] = target.parts;
      const isBlank = isUnusedRecord(target) && line.link === undefined && line.account === undefined;
      if (!isBlank) return mergeRecordInto(now, record, target);
      // An assignment may name a record from before this upload, so its id must still lead to the student.
      const joined = line.joined && own.joined;
      const matched = withRecords(now, [{ ...own, entry, line: line.line, joined }], [line.id]);
      return before.stored.has(line.id)
        ? withRecords(matched, [{ id: line.id, pseudonyms: [], into: own.id, joined: line.joined }])
        : matched;
    }, register);
}
