/**
 * The register of a class: one record for each student. The log knows only pseudonyms, `s1` in meetings and `p1` in
 * homework, and each of them belongs to exactly one record. Records hold personal data, so they are stored with the names.
 */
import { memo, withEntry, withoutEntry } from '../../base/collections.ts';
import type { MovedDeadline } from '../../base/clock-gaps.ts';
import type { ColumnId } from '../../base/columns.ts';
import type { CampusUser, Joined, RecordId, Trust } from '../../base/people.ts';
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
import type { Activity } from '../../base/activities.ts';

/** Who has done the work of a stored record's pseudonyms. All of it goes when the last pseudonym does. */
export interface DeviceOwnership {
  /** The hashes of its devices' tokens. The token with which a student arrived is in the log, and is here only with proof. */
  readonly devices?: readonly { readonly token: string; readonly proof?: true }[] | undefined;
  /** The stored record whose devices these are paired with. */
  readonly holder?: RecordId | undefined;
  /** Its devices only typed a name that was in use, or the student hasn't said that they are theirs. */
  readonly unknown?: true | undefined;
  /** They aren't told so, because that would show who is on the roster, or whose identifier they have guessed. */
  readonly untold?: true | undefined;
  /** Why its work is flagged. `unsettled`: release 0.11.0 stored it in a way that may hide a conflict. */
  readonly doubt?: 'disowned' | 'namesake' | 'unsettled' | undefined;
  /** Ranks the tries that it made under another name, or before tries were logged. See `PRECEDENCE`. */
  readonly precedence?: number | undefined;
  /** The student has shown proof, and has taken the record's work as their own. */
  readonly confirmed?: true | undefined;
  /** How many assignments there were when its first device came. It isn't told whom those were for, or who has missed them. */
  readonly since?: number | undefined;
  /** It came while the class was locked, so it gets homework but no seat. */
  readonly lockedOut?: true | undefined;
  /** The student from whom the instructor has taken it, and how it stood there. Giving it back restores that. */
  readonly taken?:
    | (Pick<DeviceOwnership, 'unknown' | 'untold' | 'doubt' | 'precedence'> & { readonly from: RecordId })
    | undefined;
}

export const NO_DEVICE_OWNERSHIP: Record<keyof DeviceOwnership, undefined> = {
  devices: undefined,
  holder: undefined,
  unknown: undefined,
  untold: undefined,
  doubt: undefined,
  precedence: undefined,
  confirmed: undefined,
  since: undefined,
  lockedOut: undefined,
  taken: undefined,
};

/**
 * Of two tries, the one with the lower number counts. Release 0.11.0's choices between devices lie around `known`, and those below it
 * are the instructor's.
 */
export const PRECEDENCE = { known: 0, waited: 1e4, unknown: 2e4, moved: 3e4, disowned: 4e4 };

/** Somebody who may change marks has looked at the work of these pseudonyms in a cell, and may have chosen the try that counts. */
export interface Settlement {
  readonly seen: readonly string[];
  readonly counts?: string | undefined;
}

/** Merging only sets `into` and `rank`, so that undoing it restores both records exactly. */
export interface StoredRecord extends AdjustmentHolder, DeviceOwnership {
  readonly pseudonyms: readonly string[];
  /** The roster entry. It is kept after the student leaves the roster, so that a later upload can tell them from a namesake. */
  readonly entry?: RosterEntry | undefined;
  /** The position on the roster. */
  readonly line?: number | undefined;
  readonly into?: RecordId | undefined;
  /** Orders the merged records of one student. Missing if an earlier release merged it. */
  readonly rank?: number | undefined;
  /** It was added to the record `into` for one more device, and holds nothing else. */
  readonly added?: true | undefined;
  /** Missing if the student counts from the start of the class. */
  readonly joined?: Joined | undefined;
  readonly settled?: Readonly<Record<ColumnId, Settlement>> | undefined;
  /** The student is known not to be the roster entry that their name suggests. */
  readonly apart?: true | undefined;
  /** The secret in the student's personal link. */
  readonly link?: string | undefined;
  /** The campus account for which signing in yields that link. */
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
  /** Only in what a device without proof may see: the assignments up to this number came before it. */
  readonly since?: number;
  /** Only in what an unknown device may see. */
  readonly isUnknown?: true;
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
  /** Only in the answer to `records`. */
  readonly devices?: readonly DeviceView[];
  /** A pseudonym for each person whose devices have no proof, and so are shown nothing that the instructor enters. */
  readonly unapproved?: readonly string[];
  /** The labels of their campus accounts. A merged record may have several. */
  readonly accounts?: readonly string[];
  /** Overrides may have been lost, so computed marks are withheld. */
  readonly damaged?: true;
  /** Only in the answer to `records`. A gradebook has them in its cells. */
  readonly adjustments?: Adjustments;
  readonly uploaded?: UploadedPercents;
}

/** A device, together with those that are paired with it. */
export interface DeviceView {
  /** Its first pseudonym. */
  readonly who: string;
  readonly pseudonyms: readonly string[];
  readonly trust: Trust;
  readonly doubt?: DeviceOwnership['doubt'];
  readonly work: readonly ColumnId[];
}

export type DeviceCommand =
  /** Says that the devices of this pseudonym are the student's own. */
  | { readonly type: 'approve'; readonly who: string }
  /** Lets these devices take part in a locked class. */
  | { readonly type: 'let-in'; readonly students: readonly string[] }
  /** Clears the flag of a cell. It is refused unless `seen` has all the work in question. */
  | (Settlement & { readonly type: 'settle'; readonly record: RecordId; readonly column: ColumnId })
  /** Gives this pseudonym's device, with all its work, to another student or to a new one. */
  | { readonly type: 'move-work'; readonly record: RecordId; readonly who: string; readonly to?: RecordId }
  | { readonly type: 'discard-work'; readonly record: RecordId; readonly who: string };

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
  const [first] = parts.filter(({ added }) => !added).sort((a, b) => (a.joined?.at ?? 0) - (b.joined?.at ?? 0));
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

/** The links of merged records keep working. */
export function recordWithLink(register: Register, link: string): StudentRecord | null {
  return recordOf(register, indexOf(register).byLink.get(link) ?? '');
}

export function personalLinkOf({ parts }: StudentRecord): string | null {
  return parts.find(({ link }) => link !== undefined)?.link ?? null;
}

export function nameIn({ listed, parts }: Pick<StudentRecord, 'listed' | 'parts'>, nameOf: NameOf): string | null {
  const isMerged = ({ added, into }: StoredRecord): boolean => (added ? into !== parts[0].id : into !== undefined);
  const typed = parts
    .toSorted((a, b) => Number(isMerged(a)) - Number(isMerged(b)))
    .flatMap(({ pseudonyms }) => pseudonyms.flatMap((who) => nameOf(who) ?? []));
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
        .filter((part) => !part.added && (part.pseudonyms.length > 0 || part.entry !== undefined))
        .map((part) => ({ record: part.id, name: nameIn({ listed: null, parts: [part] }, nameOf) })),
      ...(pseudonyms.some((who) => asking.has(who)) && { asksDeletion: true as const }),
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

export const holderOf = ({ holder, id }: StoredRecord): RecordId => holder ?? id;

/** This part of a record, and those whose devices are paired with its own. */
export function partsHeldWith({ parts }: StudentRecord, part: StoredRecord): readonly StoredRecord[] {
  return parts.filter((one) => holderOf(one) === holderOf(part));
}

/** The stored records of this pseudonym's device, and of those paired with it. */
export function partsOfDevice(register: Register, who: string): readonly StoredRecord[] {
  const record = recordOf(register, who);
  const part = partIn(record, who);
  return record && part ? partsHeldWith(record, part) : [];
}

/** Sets the same fields in each of these stored records. */
export function withFields(register: Register, parts: readonly StoredRecord[], fields: DeviceOwnership): Register {
  return withRecords(
    register,
    parts.map((part) => ({ ...part, ...fields })),
  );
}

/** The fields of a stored record that is added to this student's for one more device. */
export function addedTo({ id, parts }: StudentRecord): { into: RecordId; rank: number; added: true } {
  return { into: id, rank: Math.max(...parts.map(({ rank = 0 }) => rank)) + 1, added: true };
}

/** A student who is left with no pseudonym and no line on the roster loses their record. */
export function withoutPseudonyms(register: Register, gone: readonly string[]): Register {
  const owners = [...new Set(gone.flatMap((who) => recordOf(register, who) ?? []))];
  const remaining = (all: readonly string[]): readonly string[] => all.filter((who) => !gone.includes(who));
  const isEmpty = ({ listed, pseudonyms }: StudentRecord): boolean =>
    listed === null && remaining(pseudonyms).length === 0;
  const changed = owners
    .flatMap((owner) => owner.parts)
    .filter(({ pseudonyms }) => remaining(pseudonyms).length < pseudonyms.length)
    .map((part) => ({ ...part, pseudonyms: remaining(part.pseudonyms) }))
    .map((part) => (part.pseudonyms.length === 0 ? { ...part, ...NO_DEVICE_OWNERSHIP } : part));
  const spent = changed.filter(({ added, pseudonyms }) => added && pseudonyms.length === 0);
  const removed = [...spent, ...owners.filter(isEmpty).flatMap((owner) => owner.parts)];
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

/** Gives each of these students a new link, and cancels their earlier ones with the accounts that were tied to them. */
export function withNewLinks(register: Register, records: readonly StudentRecord[], newLink: () => string): Register {
  const parts = records.flatMap((record) =>
    record.parts.map((part) => ({
      ...part,
      link: part.id === record.id ? newLink() : undefined,
      ...(part.account && { account: undefined, untied: true as const }),
    })),
  );
  return withRecords(register, parts);
}

export type RecordCommand =
  | DeviceCommand
  | { readonly type: 'merge'; readonly from: RecordId; readonly into: RecordId }
  /** `keep` declines a request for deletion. `restored` says that a damaged record has been entered again. */
  | { readonly type: 'unmerge' | 'delete' | 'keep' | 'restored' | 'replace-link'; readonly record: RecordId }
  /** Gives this pseudonym a record of its own. */
  | { readonly type: 'split'; readonly who: string }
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
