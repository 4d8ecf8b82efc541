/** The roster of a class: the expected students with their ids in the school's system, and what an upload changes. */
import { nameKey, tidyName, tidyText } from '#shared/engine/room/names.ts';
import { grouped } from '../../base/collections.ts';
import { LONGEST_SECTION } from '../../base/sections.ts';

export interface RosterEntry {
  readonly name: string;
  /** The family name, for sorting. It is needed only where it isn't the last word of `name`. */
  readonly family?: string;
  /** The id from the list, such as a student number. Null if the list has none. */
  readonly id: string | null;
  readonly email: string | null;
  /** The login name in the school's system. */
  readonly username: string | null;
  /** The `ID` column of a Canvas export, which its import expects back. Students don't know it. */
  readonly canvasId?: string;
  /** The student's account in a connected LMS: the platform's id, a colon, and its `sub`. Nobody can edit or type it. */
  readonly lmsId?: string;
  /** As the school's list writes it, so it may name several groups. */
  readonly section?: string;
  /** The student's section, if `section` doesn't make it clear. Null: none of their groups is a section. */
  readonly meetsWith?: string | null;
}

/** All that is kept of somebody who was left off the roster: a digest of each identifier, and of their LMS's platform. */
export type PersonDigests = Readonly<
  Partial<Record<'platform' | 'lmsId' | 'id' | 'canvasId' | 'email' | 'username' | 'name', string>>
>;

export function sectionIn({ section, meetsWith }: RosterEntry): string | null {
  return meetsWith === undefined ? (section ?? null) : meetsWith;
}

/** What may stand between two groups. Moodle writes "A, B", and Canvas "A, B, and C" in the user's language. */
export const GROUP_SEPARATOR = /,? (?:and|und|et|en|och|og|[ey&/]) | ?[,;|，；、和] ?/g;

/** Sets `meetsWith` on every new list of groups, because a list without it is read as an earlier release's. */
export function withMeetsWith(entry: RosterEntry, meetsWith: string | null): RosterEntry {
  const isPlain = meetsWith === sectionIn(entry) && (entry.section ?? '').search(GROUP_SEPARATOR) === -1;
  return isPlain ? entry : { ...entry, meetsWith };
}

/** The fields that identify a student, strongest first. The name is only a label. */
export const IDENTIFIERS = ['id', 'email', 'username'] as const;

export type Identifiers = Pick<RosterEntry, (typeof IDENTIFIERS)[number]>;

export function identifiersOf(entry: Identifiers): readonly string[] {
  return IDENTIFIERS.flatMap((field) => entry[field] ?? []);
}

/** Identifiers are compared like names, and without spaces or a leading `#`. A Chinese input method types 。 for a dot. */
export function identifierKey(text: string): string {
  return nameKey(text).toLowerCase().replaceAll(/^#|\s/g, '').replaceAll('。', '.');
}

/** Each entry of a roster is compared with all others, so its identifiers are normalised only once. */
const normalised = new WeakMap<RosterEntry, readonly (string | null)[]>();

function comparable(entry: RosterEntry): readonly (string | null)[] {
  const { id, canvasId = null, email, username } = entry;
  const keys = normalised.get(entry) ?? [id, canvasId, email, username].map((one) => one && identifierKey(one));
  normalised.set(entry, keys);
  return keys;
}

export const platformOf = (lmsId: string): string => lmsId.slice(0, Math.max(0, lmsId.indexOf(':')));

/** Whether two entries have the same LMS account. Null unless both have one on the same platform. */
export function sameAccount({ lmsId: one }: RosterEntry, { lmsId: other }: RosterEntry): boolean | null {
  return one === undefined || other === undefined || platformOf(one) !== platformOf(other) ? null : one === other;
}

/** Whether the strongest identifier that both entries have is the same. Null if they have none in common. */
function agree(a: RosterEntry, b: RosterEntry): boolean | null {
  const one = comparable(a);
  const other = comparable(b);
  const strongest = one.findIndex((key, i) => key !== null && other[i] !== null);
  return sameAccount(a, b) ?? (strongest === -1 ? null : one[strongest] === other[strongest]);
}

/** Entries without an identifier in common are different students, whatever their names. */
export function sameStudent(a: RosterEntry, b: RosterEntry): boolean {
  return agree(a, b) === true;
}

/** Drops repeated lines. Two names with one identifier both stay, because only the instructor knows which is wrong. */
export function withoutDuplicates(roster: readonly RosterEntry[]): readonly RosterEntry[] {
  const keptByName = new Map<string, readonly RosterEntry[]>();
  const accounts = new Set<string>();
  return roster.filter((entry) => {
    const key = nameKey(entry.name);
    const namesakes = keptByName.get(key) ?? [];
    if (accounts.has(entry.lmsId ?? '') || namesakes.some((other) => sameStudent(other, entry))) return false;
    if (entry.lmsId !== undefined) accounts.add(entry.lmsId);
    keptByName.set(key, [...namesakes, entry]);
    return true;
  });
}

/** The maximum lengths of an id and of an e-mail address or username, in characters. */
export const LONGEST_ID = 40;
export const LONGEST_EMAIL = 100;

/** Null if the name is invalid. An identifier that is unreadable or too long becomes null. */
export function tidyEntry(raw: RosterEntry): RosterEntry | null {
  const name = tidyName(raw.name);
  if (name === null) return null;
  const canvasId = tidyText(raw.canvasId ?? '', LONGEST_ID);
  const section = tidyText(raw.section ?? '', LONGEST_SECTION);
  const family = tidyName(raw.family ?? '');
  const entry = {
    name,
    ...(family !== null && { family }),
    id: tidyText(raw.id ?? '', LONGEST_ID),
    email: tidyText(raw.email ?? '', LONGEST_EMAIL),
    username: tidyText(raw.username ?? '', LONGEST_EMAIL),
    ...(canvasId !== null && { canvasId }),
    ...(raw.lmsId !== undefined && { lmsId: raw.lmsId }),
    ...(section !== null && { section }),
  };
  const meetsWith = tidyText(sectionIn(raw) ?? '', LONGEST_SECTION);
  // Unlike a missing section, an explicit null clears the student's earlier one.
  return raw.meetsWith === null ? { ...entry, meetsWith } : withMeetsWith(entry, meetsWith);
}

/** Names a roster entry on the wire, for example `id:0012` or `email:bo@x.edu`. Only the instructor sees keys. */
export type StudentKey = string;

/** The key of somebody who is not on the roster, even if their name is. */
export const UNLISTED: StudentKey = 'none';

/** Each entry's strongest identifier, or else its name. A repeated key gets a number. */
export function rosterKeysOf(roster: readonly RosterEntry[]): readonly StudentKey[] {
  const counts = new Map<string, number>();
  return roster.map((entry) => {
    const field = IDENTIFIERS.find((one) => entry[one] !== null);
    const key = field === undefined ? `name:${nameKey(entry.name)}` : `${field}:${identifierKey(entry[field] ?? '')}`;
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count === 1 ? key : `${count}:${key}`;
  });
}

/** Repairs an entry that was misread or is out of date, so that an upload recognises the student. */
export interface RosterCorrection extends Pick<RosterEntry, 'name' | 'id' | 'username'> {
  readonly key: StudentKey;
  readonly email?: string | null;
}

/** The same entries in the same order. A correction with an unknown key or an invalid name has no effect. */
export function correctedRoster(
  roster: readonly RosterEntry[],
  corrections: readonly RosterCorrection[],
): readonly RosterEntry[] {
  const byKey = new Map(corrections.map((one) => [one.key, one]));
  const keys = rosterKeysOf(roster);
  return roster.map((entry, i) => {
    const correction = byKey.get(keys[i] ?? '');
    if (correction === undefined) return entry;
    const { name, id, username, email = entry.email } = correction;
    return tidyEntry({ ...entry, ...(name !== entry.name && { family: '' }), name, id, email, username }) ?? entry;
  });
}

/** `correct` is `replace` for clients that show no preview: a unique name stays the same student even if its id changes. */
export type UploadMode = 'add' | 'replace' | 'correct';

/** What the instructor has unticked in the preview of an upload. */
export interface Unticked {
  /** These people are not added, or are taken off the roster. */
  readonly leftOut?: readonly RosterEntry[];
  /** The LMS accounts that are not the students whose names or identifiers they have. */
  readonly apart?: readonly string[];
}

export interface RosterUpload extends Unticked {
  readonly entries: readonly RosterEntry[];
  readonly mode: UploadMode;
  readonly corrections: readonly RosterCorrection[];
}

interface RosterChange {
  readonly added: readonly RosterEntry[];
  readonly roster: readonly RosterEntry[];
  /** For each of its entries that isn't new, the earlier entry of the same student. */
  readonly earlier: ReadonlyMap<RosterEntry, RosterEntry>;
  /** Those who are left out, with all that the roster knew of them. */
  readonly leftOut: readonly RosterEntry[];
}

export function rosterChange(
  before: readonly RosterEntry[],
  uploaded: readonly RosterEntry[],
  mode: UploadMode,
  { leftOut = [], apart }: Unticked = {},
): RosterChange {
  const successors = recognise(before, [...uploaded, ...leftOut], mode, apart);
  const predecessors = new Map([...successors].map(([old, entry]) => [entry, old]));
  const added = uploaded.filter((entry) => !predecessors.has(entry));
  const kept = keptColumns(uploaded, mode);
  const earlier = new Map<RosterEntry, RosterEntry>();
  const updated = (entry: RosterEntry, old: RosterEntry | undefined): RosterEntry => {
    if (old === undefined) return entry;
    const next = filledIn(entry, old, kept);
    earlier.set(next, old);
    return next;
  };
  const staying = before.filter((old) => !leftOut.some((entry) => entry === successors.get(old)));
  return {
    added,
    roster:
      mode === 'add'
        ? [...staying.map((old) => updated(successors.get(old) ?? old, old)), ...added]
        : uploaded.map((entry) => updated(entry, predecessors.get(entry))),
    earlier,
    leftOut: leftOut.map((entry) => filledIn(entry, predecessors.get(entry) ?? entry, COLUMNS)),
  };
}

const COLUMNS = ['id', 'email', 'username', 'canvasId', 'family', 'section'] as const;
type Column = (typeof COLUMNS)[number];

function hasValue(entry: RosterEntry, column: Column): boolean {
  return (entry[column] ?? null) !== null || (column === 'section' && 'meetsWith' in entry);
}

/** The columns in which a blank keeps the roster's value: all when adding, and when replacing those that the list lacks. */
export function keptColumns(uploaded: readonly RosterEntry[], mode: UploadMode): readonly Column[] {
  if (mode === 'correct') return [];
  return COLUMNS.filter((column) => mode === 'add' || !uploaded.some((entry) => hasValue(entry, column)));
}

/** Completes an entry from the student's earlier one. No file has the LMS account, so that is always kept. */
export function filledIn(entry: RosterEntry, old: RosterEntry, kept: readonly Column[]): RosterEntry {
  const keeps = (column: Column): boolean => kept.includes(column) && !hasValue(entry, column);
  const { family, canvasId, lmsId, section, meetsWith } = old;
  // In a file without names, an identifier stands in for the name, so keep the old name.
  const name = identifiersOf(entry).includes(entry.name) ? old.name : entry.name;
  return {
    ...(keeps('family') && family !== undefined && name === old.name && { family }),
    ...(keeps('canvasId') && canvasId !== undefined && { canvasId }),
    ...(keeps('section') && section !== undefined && { section }),
    ...(keeps('section') && meetsWith !== undefined && { meetsWith }),
    ...(lmsId !== undefined && { lmsId }),
    ...entry,
    name,
    id: keeps('id') ? old.id : entry.id,
    email: keeps('email') ? old.email : entry.email,
    username: keeps('username') ? old.username : entry.username,
  };
}

export function fingerprint({ name, id, email, username, canvasId, section }: RosterEntry): string {
  return JSON.stringify([name, id, email, username, canvasId, section]);
}

/** Maps entries to the later entries of the same students. An LMS account decides, and those in `apart` match by nothing else. */
export function recognise(
  before: readonly RosterEntry[],
  after: readonly RosterEntry[],
  mode: UploadMode,
  apart: readonly string[] = [],
): ReadonlyMap<RosterEntry, RosterEntry> {
  const accounts = grouped(after, ({ lmsId }) => (lmsId === undefined ? [] : [lmsId]));
  const byAccount = new Map<RosterEntry, RosterEntry>();
  for (const [lmsId, [entry]] of accounts) {
    const old = before.find((one) => one.lmsId === lmsId);
    if (old !== undefined && entry !== undefined) byAccount.set(old, entry);
  }
  const settled = new Set<string | undefined>([...apart, ...[...byAccount.keys()].map(({ lmsId }) => lmsId)]);
  const olds = before.filter((old) => !byAccount.has(old));
  const news = after.filter(({ lmsId }) => !settled.has(lmsId));
  return new Map([...byAccount, ...recogniseByDetails(olds, news, mode)]);
}

/**
 * Where it is unclear which namesake is meant, neither is recognised: the instructor can merge two records, but wouldn't
 * notice marks in the wrong one.
 */
function recogniseByDetails(
  before: readonly RosterEntry[],
  after: readonly RosterEntry[],
  mode: UploadMode,
): ReadonlyMap<RosterEntry, RosterEntry> {
  const successors = new Map<RosterEntry, RosterEntry>();
  const free = new Set(after);
  const pairBy = (
    feature: (entry: RosterEntry) => string | null,
    fits: (olds: readonly RosterEntry[], news: readonly RosterEntry[]) => boolean,
  ): void => {
    if (successors.size === before.length) return;
    const later = grouped(after, (entry) => [feature(entry)]);
    for (const [value, olds] of grouped(before, (entry) => [feature(entry)])) {
      const news = later.get(value) ?? [];
      if (value === null || !fits(olds, news)) continue;
      for (const [i, old] of olds.entries()) {
        const next = news[i];
        if (next === undefined || sameAccount(old, next) === false) continue;
        if (!successors.has(old) && free.delete(next)) successors.set(old, next);
      }
    }
  };
  const isUnique = (olds: readonly RosterEntry[], news: readonly RosterEntry[]) => olds.length * news.length === 1;
  const isUndisputed = (olds: readonly RosterEntry[], news: readonly RosterEntry[]): boolean =>
    isUnique(olds, news) && (mode === 'correct' || olds.every((a) => news.every((b) => agree(a, b) !== false)));
  const identifiers = [0, 1, 2, 3].map((i) => (entry: RosterEntry) => comparable(entry)[i] ?? null);

  // Identical lines of a file pair up in their order, but the order of a course's accounts means nothing.
  pairBy(fingerprint, (olds, news) =>
    news.some(({ lmsId }) => lmsId) ? isUnique(olds, news) : mode === 'add' || news.length >= olds.length,
  );
  // A list without the school's ids has Canvas's ids in their place.
  const ofCanvas = (entry: RosterEntry): string | null => comparable(entry)[1] ?? comparable(entry)[0] ?? null;
  for (const of of [...identifiers, ofCanvas])
    pairBy((entry) => of(entry) && `${of(entry)} ${nameKey(entry.name)}`, isUnique);
  for (const of of identifiers) pairBy(of, isUndisputed);
  pairBy(({ name }) => nameKey(name), isUndisputed);
  return successors;
}
