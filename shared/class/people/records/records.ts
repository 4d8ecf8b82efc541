/**
 * The register of a class: one record for each student. The log knows only pseudonyms, `s1` in meetings and `p1` in
 * homework, and each of them belongs to exactly one record. Records hold personal data, so they are stored with the names.
 */
import { memo, withEntry, withoutEntry } from '../../base/collections.ts';
import type { MovedDeadline } from '../../base/clock-gaps.ts';
import type { ColumnId } from '../../base/columns.ts';
import type { CampusUser, Joined, RecordId } from '../../base/people.ts';
import {
  changeAdjustment,
  combineAdjustments,
  withPrecedence,
  withChanges,
  type Adjustments,
  type CellEdit,
  type AdjustmentHolder,
  type UploadedPoints,
  type UploadedPercents,
  type Adjustment,
} from './adjustments.ts';
import { rosterKeysOf, type PersonDigests, type RosterEntry, type StudentKey } from '../roster/roster.ts';
import { changeBetween, withChange, type MarkChange, type MarkHistory } from './mark-history.ts';
import type { Authorship } from '../team.ts';
import { indexOfAll, reindexed, type RegisterIndex } from './register-index.ts';
import type { StoredPin } from '../sign-in/pin.ts';
import type { Activity } from '../../base/activities.ts';

/** A browser that is signed in as a student. */
export interface Browser {
  /** The hash of its token. */
  readonly token: string;
  /** It came by the student's link or account, so a new PIN doesn't sign it out. */
  readonly vouched?: true;
  /** The hashes of the tokens that earlier releases gave it for single worksheets and attempts. */
  readonly workTokens?: readonly string[];
}

/** The ways in to a student, apart from their link and accounts. */
export interface Credentials {
  /** The oldest first. */
  readonly browsers?: readonly Browser[] | undefined;
  readonly pin?: StoredPin | undefined;
  /** The student has come by their link or account. */
  readonly verified?: true | undefined;
}

export const NO_CREDENTIALS: Record<keyof Credentials, undefined> = {
  browsers: undefined,
  pin: undefined,
  verified: undefined,
};

/** The try that counts in a cell with several. */
export interface Settlement {
  readonly counts?: string | undefined;
  /** The pseudonyms whose work somebody who may change marks has looked at. */
  readonly seen: readonly string[];
  /** Those whose work a student had put in doubt under an earlier release. It is looked at even if it is the only try. */
  readonly doubted?: readonly string[];
}

/** A merged record keeps its own fields, so that undoing the merge restores both. */
export interface StoredRecord extends AdjustmentHolder, Credentials {
  readonly pseudonyms: readonly string[];
  /** The roster entry. It is kept after the student leaves the roster, so that a later upload can tell them from a namesake. */
  readonly entry?: RosterEntry | undefined;
  /** The position on the roster. */
  readonly line?: number | undefined;
  readonly into?: RecordId | undefined;
  /** Orders the merged records of one student. Missing if an earlier release merged it. */
  readonly rank?: number | undefined;
  /** It was stored by release 0.12.0 or earlier, and has yet to be read as today's. */
  readonly earlier?: true | undefined;
  /** The pseudonyms that earlier releases had for a name's later devices. Their work yields to the student's other work. */
  readonly secondary?: readonly string[] | undefined;
  /** The student joined while the class was locked, and so gets homework but no seat. */
  readonly lockedOut?: true | undefined;
  /** Missing if the student counts from the start of the class. */
  readonly joined?: Joined | undefined;
  readonly settled?: Readonly<Record<ColumnId, Settlement>> | undefined;
  /** The student is known not to be the roster entry that their name suggests. */
  readonly apart?: true | undefined;
  /** This work was done under the name of a student who has since said that it isn't theirs. */
  readonly disowned?: true | undefined;
  /** The instructor has said that the student is nobody on the roster, or none of their namesakes while there was no roster. */
  readonly keptApart?: 'roster' | 'namesakes' | undefined;
  /** The secret in the student's personal link. */
  readonly link?: string | undefined;
  /** The campus account that signs the student in. */
  readonly account?: Pick<CampusUser, 'person' | 'label'> | undefined;
  /** An earlier link had a campus account, so only the instructor can attach another. */
  readonly untied?: true | undefined;
  readonly uploaded?: UploadedPercents | undefined;
  readonly points?: UploadedPoints | undefined;
  readonly history?: MarkHistory | undefined;
  /** What gaps in the server's clock have done to its extensions. */
  readonly movedExtensions?: Readonly<Record<ColumnId, MovedDeadline>> | undefined;
  /** What is legible of a row that was damaged beyond repair. It stays until the instructor has restored the record. */
  readonly damaged?: string | undefined;
}

export interface Register {
  readonly stored: ReadonlyMap<RecordId, StoredRecord>;
  /** How many numbered ids have been used. An id is never reused, because a dashboard may still show its old owner. */
  readonly numbered: number;
  readonly waiting?: readonly CampusUser[];
  /** Those who were unticked in a roster's preview, and the LMS accounts of deleted students. */
  readonly leftOut?: readonly PersonDigests[];
}

/** A student: one stored record, together with those that were merged into it. */
export interface StudentRecord {
  readonly id: RecordId;
  /** Null unless the student is on the roster. */
  readonly listed: { readonly entry: RosterEntry; readonly key: StudentKey } | null;
  /** The pseudonyms from meetings come before those from homework, each in order of arrival. */
  readonly pseudonyms: readonly string[];
  readonly adjustments: Adjustments;
  /** Where merged records have a mark in the same column, the first one's counts. */
  readonly uploaded: UploadedPercents;
  readonly parts: readonly [own: StoredRecord, ...merged: StoredRecord[]];
  readonly joined?: Joined | undefined;
}

/** The name that was typed for a pseudonym. Null if it was deleted. */
export type NameOf = (who: string) => string | null;

export interface RecordView extends Omit<RosterEntry, 'name'> {
  readonly record: RecordId;
  /** Null after the name is deleted. */
  readonly name: string | null;
  /** Set only for a student on the roster. */
  readonly key?: StudentKey;
  /** A pseudonym. Set only if there is a roster and the student is not on it. */
  readonly unlisted?: string;
  /** They were on the roster, and have been taken off it. */
  readonly dropped?: true;
  /** What the roster says, if `section` differs from it. */
  readonly rosterSection?: string;
  readonly aliases: readonly { readonly who: string; readonly name: string | null }[];
  readonly merged: readonly { readonly record: RecordId; readonly name: string | null }[];
  readonly asksDeletion?: true;
  /** They have come by their link or account. */
  readonly verified?: true;
  /** They have joined, but have no PIN, no account and no browser, so only their personal link lets them in. */
  readonly needsLink?: true;
  /** The labels of their campus accounts. A merged record may have several. */
  readonly accounts?: readonly string[];
  /** Overrides may have been lost, so computed marks are withheld. */
  readonly damaged?: true;
  /** Only in the answer to `records`. A gradebook has them in its cells. */
  readonly adjustments?: Adjustments;
  readonly uploaded?: UploadedPercents;
}

const INDEXES = new WeakMap<Register['stored'], RegisterIndex>();

export function indexOf({ stored }: Register): RegisterIndex {
  const index = INDEXES.get(stored) ?? indexOfAll(stored.values());
  INDEXES.set(stored, index);
  return index;
}

export function withRecords(
  register: Register,
  parts: readonly StoredRecord[],
  removed: readonly RecordId[] = [],
): Register {
  let { stored } = register;
  let index = indexOf(register);
  const changes = [...parts.map((part) => [part.id, part] as const), ...removed.map((id) => [id] as const)];
  for (const [id, part] of changes) {
    index = reindexed(index, id, stored.get(id), part);
    stored = part ? withEntry(stored, id, part) : withoutEntry(stored, id);
  }
  INDEXES.set(stored, index);
  return changes.length === 0 ? register : { ...register, stored };
}

interface Lines {
  readonly roster: readonly RosterEntry[];
  /** In the roster's order. */
  readonly keys: ReadonlyMap<RecordId, StudentKey | undefined>;
  readonly holders: ReadonlyMap<RosterEntry | undefined, RecordId>;
}

const LINES = memo<Lines>();

function linesOf(register: Register): Lines {
  return LINES([indexOf(register).roster], () => {
    const lines = [...register.stored.values()]
      .filter((part) => part.line !== undefined && rootOf(register, part) === part)
      .sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
    const roster = lines.flatMap(({ entry }) => entry ?? []);
    const keys = rosterKeysOf(roster);
    return {
      roster,
      keys: new Map(lines.map(({ id }, i) => [id, keys[i]])),
      holders: new Map(lines.map(({ id, entry }) => [entry, id])),
    };
  });
}

function rootOf(register: Register, part: StoredRecord): StoredRecord {
  const parent = register.stored.get(part.into ?? '');
  return parent === undefined ? part : rootOf(register, parent);
}

function mergedInto(register: Register, { id }: StoredRecord): readonly StoredRecord[] {
  const merged = indexOf(register).merged.get(id) ?? [];
  return merged
    .flatMap((one) => register.stored.get(one) ?? [])
    .flatMap((part) => [part, ...mergedInto(register, part)]);
}

/** Caches the students' records, because every arrival makes a new register in which all the other students are unchanged. */
const RECORDS = memo<StudentRecord>();

function recordWith(register: Register, own: StoredRecord): StudentRecord {
  const merged = mergedInto(register, own);
  const key = linesOf(register).keys.get(own.id);
  return RECORDS([own, key, merged.length, ...merged], () => joinParts(ranked(own, merged), key));
}

/** The records that have been looked up in a register, by handle. Every view of a class looks up each student several times. */
const LOOKED_UP = new WeakMap<Register['stored'], Map<string, StudentRecord>>();

/** `handle`: a pseudonym, or the id of any of the record's parts. */
export function recordOf(register: Register, handle: string): StudentRecord | null {
  const { stored } = register;
  const lookedUp = LOOKED_UP.get(stored);
  const known = lookedUp?.get(handle);
  if (known !== undefined) return known;
  const part = stored.get(indexOf(register).byPseudonym.get(handle) ?? handle);
  if (part === undefined) return null;
  const record = recordWith(register, rootOf(register, part));
  LOOKED_UP.set(stored, (lookedUp ?? new Map<string, StudentRecord>()).set(handle, record));
  return record;
}

const LISTS = memo<Record<'records' | 'dormant', readonly StudentRecord[]>>();

function listsOf(register: Register): Record<'records' | 'dormant', readonly StudentRecord[]> {
  return LISTS([register.stored], () => {
    const { keys } = linesOf(register);
    const others = [...register.stored.values()]
      .filter((part) => !keys.has(part.id) && rootOf(register, part) === part)
      .map((own) => recordWith(register, own));
    const records = [
      ...[...keys.keys()].flatMap((id) => recordOf(register, id) ?? []),
      ...others
        .filter((one) => !isUnusedRecord(one))
        .sort((a, b) => byArrival(a.pseudonyms[0] ?? a.id, b.pseudonyms[0] ?? b.id)),
    ];
    return { records, dormant: others.filter(isUnusedRecord) };
  });
}

function joinParts(parts: StudentRecord['parts'], key: StudentKey | undefined): StudentRecord {
  const [{ id, entry }] = parts;
  const [first] = parts.toSorted((a, b) => (a.joined?.at ?? 0) - (b.joined?.at ?? 0));
  return {
    id,
    listed: entry && key !== undefined ? { entry, key } : null,
    pseudonyms: parts.flatMap(({ pseudonyms }) => pseudonyms).sort(byArrival),
    adjustments: combineAdjustments(parts),
    uploaded: parts.reduce<UploadedPercents>((earlier, { uploaded }) => ({ ...uploaded, ...earlier }), {}),
    parts,
    ...(first?.joined && { joined: first.joined }),
  };
}

/** Orders merged records. In an earlier release's merge, a record's adjustment of a cell fully replaces those of later records. */
function ranked(own: StoredRecord, merged: readonly StoredRecord[]): StudentRecord['parts'] {
  const others = merged.toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0) || byArrival(a.id, b.id));
  const upgraded = (part: StoredRecord, later: readonly StoredRecord[]): StoredRecord => {
    const unranked = later.filter(({ rank }) => rank === undefined);
    return Object.keys(part.adjustments ?? {}).reduce((now, column) => withPrecedence(now, unranked, column), part);
  };
  const rest = others.map((part, i) => ({ ...upgraded(part, others.slice(i + 1)), rank: part.rank ?? 0 }));
  return [upgraded(own, others), ...rest];
}

export function byArrival(a: string, b: string): number {
  return b.charCodeAt(0) - a.charCodeAt(0) || a.length - b.length || (a < b ? -1 : 1);
}

/** The roster in its order, and then everybody else in order of arrival. */
export function recordsIn(register: Register): readonly StudentRecord[] {
  return listsOf(register).records;
}

/** The students who left the roster before they had any work. They are listed nowhere, but keep their links. */
export function dormantRecords(register: Register): readonly StudentRecord[] {
  return listsOf(register).dormant;
}

export function isUnusedRecord(record: StudentRecord): boolean {
  const { pseudonyms, adjustments, uploaded } = record;
  return pseudonyms.length === 0 && Object.keys({ ...adjustments, ...uploaded }).length === 0 && !isDamaged(record);
}

export function isDamaged({ parts }: StudentRecord): boolean {
  return parts.some(({ damaged }) => damaged !== undefined);
}

export function rosterOf(register: Register): readonly RosterEntry[] {
  return linesOf(register).roster;
}

export function recordListedAs(register: Register, entry: RosterEntry): StudentRecord | null {
  return recordOf(register, linesOf(register).holders.get(entry) ?? '');
}

export function partWithLink(register: Register, link: string): StoredRecord | null {
  return register.stored.get(indexOf(register).byLink.get(link) ?? '') ?? null;
}

export function personalLinkOf({ parts }: StudentRecord): string | null {
  return parts.find(({ link }) => link !== undefined)?.link ?? null;
}

/** The part whose PIN and verification are the student's. Those of a merged record count only if the one that stayed has neither. */
export function keyholderOf({ parts }: StudentRecord): StoredRecord {
  return parts.find(({ pin, verified }) => pin ?? verified) ?? parts[0];
}

export const pinOf = (record: StudentRecord): StoredPin | undefined => keyholderOf(record).pin;

export const isVerified = (record: StudentRecord): boolean => keyholderOf(record).verified === true;

/** Whether somebody has joined as this student. */
export const isTaken = (record: StudentRecord): boolean => record.pseudonyms.length > 0 || isVerified(record);

export function isSecondary({ parts }: StudentRecord, who: string): boolean {
  return parts.some(({ secondary }) => secondary?.includes(who));
}

function needsLink(record: StudentRecord): boolean {
  const hasWayIn = ({ browsers = [], account, entry }: StoredRecord): boolean =>
    browsers.length > 0 || account !== undefined || entry?.lmsId !== undefined;
  return isTaken(record) && pinOf(record) === undefined && !record.parts.some(hasWayIn);
}

export function nameIn({ listed, parts }: Pick<StudentRecord, 'listed' | 'parts'>, nameOf: NameOf): string | null {
  const typed = parts.flatMap(({ pseudonyms }) => pseudonyms.flatMap((who) => nameOf(who) ?? []));
  return listed?.entry.name ?? typed[0] ?? parts[0].entry?.name ?? null;
}

/** `asking`: the students who have asked to be deleted. */
export function recordViews(register: Register, nameOf: NameOf, asking: ReadonlySet<string>): readonly RecordView[] {
  const roster = rosterOf(register);
  return recordsIn(register).map((record) => {
    const { id, listed, pseudonyms, parts } = record;
    const accounts = parts.flatMap(({ account }) => account?.label ?? []);
    return {
      record: id,
      ...(listed === null
        ? { name: nameIn(record, nameOf), id: null, email: null, username: null }
        : { ...listed.entry, key: listed.key }),
      ...(listed === null &&
        roster.length > 0 && { unlisted: pseudonyms[0] ?? id, ...(parts[0].entry && { dropped: true as const }) }),
      aliases: pseudonyms.map((who) => ({ who, name: nameOf(who) })),
      merged: parts
        .slice(1)
        .filter((part) => part.pseudonyms.length > 0 || part.entry !== undefined)
        .map((part) => ({ record: part.id, name: nameIn({ listed: null, parts: [part] }, nameOf) })),
      ...(pseudonyms.some((who) => asking.has(who)) && { asksDeletion: true as const }),
      ...(isVerified(record) && { verified: true as const }),
      ...(needsLink(record) && { needsLink: true as const }),
      ...(accounts.length > 0 && { accounts }),
      ...(isDamaged(record) && { damaged: true as const }),
    };
  });
}

export function partWith(register: Register, who: string): StoredRecord | null {
  return partIn(recordOf(register, who), who);
}

export function partIn(record: Pick<StudentRecord, 'parts'> | null, who: string): StoredRecord | null {
  return record?.parts.find(({ pseudonyms }) => pseudonyms.includes(who)) ?? null;
}

/** Sets the same fields in each of these stored records. */
export function withFields(
  register: Register,
  parts: readonly StoredRecord[],
  fields: Partial<StoredRecord>,
): Register {
  return withRecords(
    register,
    parts.map((part) => ({ ...part, ...fields })),
  );
}

/** A student who is left with no pseudonym is signed out, and loses their record unless they are on the roster. */
export function withoutPseudonyms(register: Register, gone: readonly string[]): Register {
  const owners = [...new Set(gone.flatMap((who) => recordOf(register, who) ?? []))];
  const remaining = (all: readonly string[]): readonly string[] => all.filter((who) => !gone.includes(who));
  const isEmpty = ({ pseudonyms }: StudentRecord): boolean => remaining(pseudonyms).length === 0;
  const changed = owners.flatMap((owner) =>
    owner.parts.map((part) => ({
      ...part,
      pseudonyms: remaining(part.pseudonyms),
      ...(isEmpty(owner) && { ...NO_CREDENTIALS, lockedOut: undefined }),
    })),
  );
  const removed = owners.filter((owner) => owner.listed === null && isEmpty(owner)).flatMap(({ parts }) => parts);
  return withRecords(
    register,
    changed,
    removed.map(({ id }) => id),
  );
}

export function adjustCells(
  register: Register,
  { parts }: StudentRecord,
  cells: readonly Omit<CellEdit, 'seen'>[],
  author: Authorship,
): Register {
  const edit = (now: readonly StoredRecord[], { column, changes }: (typeof cells)[number]) => {
    const before = combineAdjustments(now)[column] ?? {};
    const change = changeBetween(before, changeAdjustment(before, changes), author);
    return withChanges(change === null ? now : withHistory(now, column, change), column, changes);
  };
  return withRecords(register, cells.reduce(edit, parts));
}

export function recordMarkChange(register: Register, handle: string, column: ColumnId, change: MarkChange): Register {
  return withRecords(register, withHistory(recordOf(register, handle)?.parts ?? [], column, change));
}

function withHistory(parts: readonly StoredRecord[], column: ColumnId, change: MarkChange): readonly StoredRecord[] {
  return parts.map((part, i) => (i === 0 ? { ...part, history: withChange(part.history, column, change) } : part));
}

/** Signs a student out everywhere, and cancels their PIN, their links and their campus accounts. Only `link` lets them in again. */
export function withLinkReplaced(register: Register, record: StudentRecord, link: string): Register {
  const parts = record.parts.map((part) => ({
    ...part,
    ...NO_CREDENTIALS,
    ...(part.id === record.id ? { link, verified: keyholderOf(record).verified } : { link: undefined }),
    ...(part.account && { account: undefined, untied: true as const }),
  }));
  return withRecords(register, parts);
}

export interface MergeCommand {
  readonly type: 'merge';
  readonly from: RecordId;
  readonly into: RecordId;
  /** The try that counts, for each column in which both have one. */
  readonly counts?: readonly { readonly column: ColumnId; readonly who: string }[];
}

export type RecordCommand =
  | MergeCommand
  /** Gives a seat to these students, who joined while the class was locked. */
  | { readonly type: 'let-in'; readonly students: readonly string[] }
  /** Chooses the try that counts in a cell. It is refused unless `seen` has all its tries. */
  | {
      readonly type: 'settle';
      readonly record: RecordId;
      readonly column: ColumnId;
      readonly seen: readonly string[];
      readonly counts: string;
    }
  /** `keep` declines a request for deletion. `restored` says that a damaged record has been entered again. */
  | { readonly type: 'unmerge' | 'delete' | 'keep' | 'restored' | 'replace-link'; readonly record: RecordId }
  /** Deletes the student's work on this homework, so that they can do it again. */
  | { readonly type: 'restart'; readonly record: RecordId; readonly assignment: number }
  /** Leaves a missed activity out of the student's participation in this meeting, or counts it again. */
  | {
      readonly type: 'excuse';
      readonly record: RecordId;
      readonly meeting: number;
      readonly activity: Activity;
      readonly on: boolean;
    }
  /** Changes single fields. If one conflicts with somebody else's change, nothing is changed. */
  | { readonly type: 'edit'; readonly record: RecordId; readonly cells: readonly CellEdit[] }
  /** Replaces the adjustment in each of these columns. An empty one clears it. */
  | {
      readonly type: 'adjust';
      readonly record: RecordId;
      readonly columns: readonly ColumnId[];
      readonly adjustment: Adjustment;
    };
