/**
 * The register of a class: one record for each student. The log knows only pseudonyms, `s1` in meetings and `p1` in
 * homework, and each of them belongs to exactly one record. Records hold personal data, so they are stored with the names.
 */
import type { Activity } from '../model/evidence.ts';
import { grouped, memo } from '../collections.ts';
import type { MovedDeadline } from '../model/clock-gaps.ts';
import type { ColumnId } from '../model/marks.ts';
import type { CampusUser, RecordId } from '../model/people.ts';
import {
  changeAdjustment,
  combineAdjustments,
  pruneReplacements,
  withPrecedence,
  withChanges,
  type Adjustment,
  type Adjustments,
  type CellEdit,
  type AdjustmentHolder,
  type UploadedPoints,
  type UploadedPercents,
} from './adjustments.ts';
import { rosterKeysOf, type RosterEntry, type StudentKey } from './roster.ts';
import { changeBetween, withChange, type MarkChange, type MarkHistory } from './mark-history.ts';
import type { Authorship } from '../model/team.ts';

/** Who has done the work of a stored record's pseudonyms. All of it goes when the last pseudonym does. */
export interface Holding {
  /** The hashes of its devices' tokens. The token with which a student arrived is in the log, and is here only with proof. */
  readonly devices?: readonly { readonly token: string; readonly proof?: true }[] | undefined;
  /** The merged record whose devices are the same person's. Without it, the record's devices are on their own. */
  readonly holder?: RecordId | undefined;
  /** Its device typed the name of this other record, which was in use. Its work counts for nobody until that is settled. */
  readonly waitsFor?: RecordId | undefined;
  /**
   * It joined a record that was in use. Where both have done the same work, its own counts only once the instructor has
   * `chosen` it. Until they decide, the conflict is `open`.
   */
  readonly second?: 'open' | 'kept' | 'chosen' | undefined;
  /** The student has shown proof, and has taken the record's work as their own. */
  readonly confirmed?: true | undefined;
  /** How many assignments there were when its first device came. It isn't told whom those were for, or who has missed them. */
  readonly since?: number | undefined;
  /** It came while the class was locked, so it gets homework but no seat. */
  readonly lockedOut?: true | undefined;
}

export const NO_HOLDING: Record<keyof Holding, undefined> = {
  devices: undefined,
  holder: undefined,
  waitsFor: undefined,
  second: undefined,
  confirmed: undefined,
  since: undefined,
  lockedOut: undefined,
};

/** Merging only sets `into` and `rank`, so that undoing it restores both records exactly. */
export interface StoredRecord extends AdjustmentHolder, Holding {
  readonly pseudonyms: readonly string[];
  /** The roster entry. It is kept after the student leaves the roster, so that a later upload can tell them from a namesake. */
  readonly entry?: RosterEntry | undefined;
  /** The position on the roster. */
  readonly line?: number | undefined;
  readonly into?: RecordId | undefined;
  /** Orders the merged records of one student. Missing if an earlier release merged it. */
  readonly rank?: number | undefined;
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
  /** Only in what a device without proof may see: the assignments up to this number came before it. */
  readonly since?: number;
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
  /** Its work waits apart from this record, whose name it typed. */
  readonly waitsFor?: RecordId;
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

export type RecordCommand =
  | { readonly type: 'merge'; readonly from: RecordId; readonly into: RecordId }
  /** `keep` declines a request for deletion. `restored` says that a damaged record has been entered again. */
  | { readonly type: 'unmerge' | 'delete' | 'keep' | 'restored' | 'replace-link'; readonly record: RecordId }
  /** Gives this pseudonym a record of its own. */
  | { readonly type: 'split'; readonly who: string }
  /** Says that the devices of this pseudonym are the student's own. */
  | { readonly type: 'approve'; readonly who: string }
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

interface Index {
  readonly records: readonly StudentRecord[];
  readonly dormant: readonly StudentRecord[];
  readonly roster: readonly RosterEntry[];
  /** Each student's record, by pseudonym and by the id of each of its parts. */
  readonly owners: ReadonlyMap<string, StudentRecord>;
}

const INDEXES = new WeakMap<Register, Index>();
/** Caches the students' records, because every arrival makes a new register in which all the other students are unchanged. */
const JOINED = memo<StudentRecord>();

function indexOf(register: Register): Index {
  const known = INDEXES.get(register);
  if (known !== undefined) return known;
  const rootOf = (part: StoredRecord): StoredRecord => {
    const parent = register.stored.get(part.into ?? '');
    return parent === undefined ? part : rootOf(parent);
  };
  const groups = grouped([...register.stored.values()], (part) => [rootOf(part)]);
  const lines = [...groups.keys()]
    .filter(({ line }) => line !== undefined)
    .sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  const roster = lines.flatMap(({ entry }) => entry ?? []);
  const keys = rosterKeysOf(roster);
  const joined = (own: StoredRecord, key?: StudentKey): StudentRecord => {
    const group = groups.get(own) ?? [];
    return JOINED([own, key, group.length, ...group], () => joinParts(ranked(own, group), key));
  };
  const others = [...groups.keys()].filter(({ line }) => line === undefined).map((own) => joined(own));
  const records = [
    ...lines.map((own, i) => joined(own, keys[i])),
    ...others
      .filter((one) => !isUnusedRecord(one))
      .sort((a, b) => byArrival(a.pseudonyms[0] ?? a.id, b.pseudonyms[0] ?? b.id)),
  ];
  const owners = new Map<string, StudentRecord>();
  const dormant = others.filter(isUnusedRecord);
  for (const record of [...records, ...dormant]) {
    for (const who of record.pseudonyms) owners.set(who, record);
    for (const { id } of record.parts) owners.set(id, record);
  }
  const index = { records, dormant, roster, owners };
  INDEXES.set(register, index);
  return index;
}

function joinParts(parts: StudentRecord['parts'], key: StudentKey | undefined): StudentRecord {
  const [{ id, entry }] = parts;
  return {
    id,
    listed: entry && key !== undefined ? { entry, key } : null,
    pseudonyms: parts.flatMap(({ pseudonyms }) => pseudonyms).sort(byArrival),
    adjustments: combineAdjustments(parts),
    uploaded: parts.reduce<UploadedPercents>((earlier, { uploaded }) => ({ ...uploaded, ...earlier }), {}),
    parts,
  };
}

/** Orders merged records. In an earlier release's merge, a record's adjustment of a cell fully replaces those of later records. */
function ranked(own: StoredRecord, group: readonly StoredRecord[]): StudentRecord['parts'] {
  const others = group.filter((part) => part !== own).sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0));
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
  return indexOf(register).records;
}

/** The students who left the roster before they had any work. They are listed nowhere, but keep their links. */
export function dormantRecords(register: Register): readonly StudentRecord[] {
  return indexOf(register).dormant;
}

export function isUnusedRecord(record: StudentRecord): boolean {
  const { pseudonyms, adjustments, uploaded } = record;
  return pseudonyms.length === 0 && Object.keys({ ...adjustments, ...uploaded }).length === 0 && !isDamaged(record);
}

export function isDamaged({ parts }: StudentRecord): boolean {
  return parts.some(({ damaged }) => damaged !== undefined);
}

export function rosterOf(register: Register): readonly RosterEntry[] {
  return indexOf(register).roster;
}

export function recordOf(register: Register, handle: string): StudentRecord | null {
  return indexOf(register).owners.get(handle) ?? null;
}

/** The record for which this one's work waits. Null unless it waits. */
export function claimedRecord(register: Register, record: StudentRecord): StudentRecord | null {
  const { waitsFor } = record.parts[0];
  const claimed = waitsFor === undefined ? null : recordOf(register, waitsFor);
  return claimed === record ? null : claimed;
}

/** One record for each student. Work that waits under somebody's name counts for nobody, so its record is left out. */
export function countedRecords(register: Register): readonly StudentRecord[] {
  return recordsIn(register).filter((record) => claimedRecord(register, record) === null);
}

/** The record whose section and deadlines apply to a pseudonym or a record: the one that it waits for, or else its own. */
export function namedRecord(register: Register, handle: string): StudentRecord | null {
  const own = recordOf(register, handle);
  return own && (claimedRecord(register, own) ?? own);
}

const WAITING = memo<ReadonlyMap<StudentRecord | null, readonly StudentRecord[]>>();

export function recordsWaitingFor(register: Register, record: StudentRecord): readonly StudentRecord[] {
  return (
    WAITING([register], () => grouped(recordsIn(register), (one) => [claimedRecord(register, one)])).get(record) ?? []
  );
}

/** The links of merged records keep working. */
export function recordWithLink(register: Register, link: string): StudentRecord | null {
  for (const part of register.stored.values()) if (part.link === link) return recordOf(register, part.id);
  return null;
}

export function personalLinkOf({ parts }: StudentRecord): string | null {
  return parts.find(({ link }) => link !== undefined)?.link ?? null;
}

export function nameIn({ listed, parts }: Pick<StudentRecord, 'listed' | 'parts'>, nameOf: NameOf): string | null {
  const typed = parts.flatMap(({ pseudonyms }) => pseudonyms.flatMap((who) => nameOf(who) ?? []));
  return listed?.entry.name ?? typed[0] ?? parts[0].entry?.name ?? null;
}

/** `asking`: the students who have asked to be deleted. */
export function recordViews(register: Register, nameOf: NameOf, asking: ReadonlySet<string>): readonly RecordView[] {
  const { records, roster } = indexOf(register);
  return records.map((record) => {
    const { id, listed, pseudonyms, parts } = record;
    const accounts = parts.flatMap(({ account }) => account?.label ?? []);
    const claimed = claimedRecord(register, record);
    return {
      record: id,
      ...(listed === null
        ? { name: nameIn(record, nameOf), id: null, email: null, username: null }
        : { ...listed.entry, key: listed.key }),
      ...(claimed && { waitsFor: claimed.id }),
      ...(listed === null &&
        claimed === null &&
        roster.length > 0 && { unlisted: pseudonyms[0] ?? id, ...(parts[0].entry && { dropped: true as const }) }),
      aliases: pseudonyms.map((who) => ({ who, name: nameOf(who) })),
      merged: parts
        .slice(1)
        .filter((part) => part.pseudonyms.length > 0 || part.entry !== undefined)
        .map((part) => ({ record: part.id, name: nameIn({ listed: null, parts: [part] }, nameOf) })),
      ...(pseudonyms.some((who) => asking.has(who)) && { asksDeletion: true as const }),
      ...(accounts.length > 0 && { accounts }),
      ...(isDamaged(record) && { damaged: true as const }),
    };
  });
}

export function withRecords(
  register: Register,
  parts: readonly StoredRecord[],
  removed: readonly RecordId[] = [],
): Register {
  const stored = new Map(register.stored);
  for (const part of parts) stored.set(part.id, part);
  for (const id of removed) stored.delete(id);
  return { ...register, stored };
}

export function partWith(register: Register, who: string): StoredRecord | null {
  return recordOf(register, who)?.parts.find(({ pseudonyms }) => pseudonyms.includes(who)) ?? null;
}

const withoutTheirProof = ({ devices }: Holding): Holding['devices'] => devices?.map(({ token }) => ({ token }));

/**
 * Moves a pseudonym to a record, or to a new one if `id` is null. The devices that it shared with other pseudonyms are signed out,
 * because nothing says whose they are.
 */
export function withPseudonym(register: Register, who: string, id: RecordId | null, apart?: true): Register {
  const source = partWith(register, who);
  const rest = source
    ? withoutPseudonyms(withRecords(register, [{ ...source, devices: undefined }]), [who], id)
    : register;
  const target = rest.stored.get(id ?? '');
  if (target !== undefined) return withRecords(rest, [{ ...target, pseudonyms: [...target.pseudonyms, who] }]);
  if (source === null) return withRecords(rest, [{ id: `r${who}`, pseudonyms: [who], apart }]);
  const numbered = rest.numbered + 1;
  const devices = source.pseudonyms.length === 1 ? withoutTheirProof(source) : undefined;
  return withRecords({ ...rest, numbered }, [
    { id: `r${numbered}`, pseudonyms: [who], apart, devices, since: source.since },
  ]);
}

/** A student who is left with no pseudonym and no line on the roster loses their record, unless it is `spared`. */
export function withoutPseudonyms(
  register: Register,
  gone: readonly string[],
  spared: RecordId | null = null,
): Register {
  const owners = [...new Set(gone.flatMap((who) => recordOf(register, who) ?? []))];
  const remaining = (all: readonly string[]): readonly string[] => all.filter((who) => !gone.includes(who));
  const isEmpty = ({ id, listed, pseudonyms }: StudentRecord): boolean =>
    id !== spared && listed === null && remaining(pseudonyms).length === 0;
  const parts = owners.flatMap((owner) => owner.parts);
  return withRecords(
    register,
    parts.map((part) => {
      const pseudonyms = remaining(part.pseudonyms);
      const isEmptied = pseudonyms.length === 0 && part.pseudonyms.length > 0;
      return { ...part, pseudonyms, ...(isEmptied && NO_HOLDING) };
    }),
    owners.filter(isEmpty).flatMap((owner) => owner.parts.map(({ id }) => id)),
  );
}

/** Merges two records. If one is on the roster, the other is always merged into it. */
export function mergeRecords(register: Register, from: StudentRecord, into: StudentRecord): Register | 'both-listed' {
  if (from.id === into.id) return register;
  if (from.listed !== null) return into.listed === null ? mergeRecords(register, into, from) : 'both-listed';
  // Work that has waited joins the student, and doesn't replace theirs.
  if (claimedRecord(register, from) !== null) return mergeAsSecond(register, from, into);
  if (claimedRecord(register, into) !== null) return mergeAsSecond(register, into, from);
  return mergeRecordInto(register, from, into);
}

export function mergeRecordInto(register: Register, from: StudentRecord, into: StudentRecord): Register {
  const added = pruneReplacements(from.parts).map((part) => ({ ...part, into: part.into ?? into.id }));
  const parts = [...pruneReplacements(into.parts), ...added].map((part, rank) =>
    rank === 0 ? part : { ...part, rank },
  );
  return withRecords(register, parts);
}

/** Merges work into a record that is in use, without letting it replace any of that record's own. */
export function mergeAsSecond(register: Register, from: StudentRecord, into: StudentRecord): Register {
  const joined = { waitsFor: undefined, lockedOut: undefined, second: 'open' } as const;
  const [own, ...merged] = from.parts;
  const parts = [{ ...own, ...joined }, ...merged.map((part) => ({ ...part, ...joined }))] as const;
  return mergeRecordInto(register, { ...from, parts }, into);
}

export function unmergeRecord(register: Register, id: RecordId): Register {
  const part = register.stored.get(id);
  if (part?.into === undefined) return register;
  const alone = { ...part, into: undefined, rank: undefined, apart: true } as const;
  const apart = withRecords(register, [alone]);
  if (part.second === undefined) return apart;
  // It had joined as another device of the student whom it leaves, so any proof was for that student.
  const parts = recordOf(apart, id)?.parts ?? [];
  return withRecords(
    apart,
    parts.map((one) => ({
      ...one,
      devices: withoutTheirProof(one),
      confirmed: undefined,
      ...(one.id === id && { second: undefined }),
    })),
  );
}

/** Gives a pseudonym a record of its own. If it had one before a merge, it gets that back with its adjustments. */
export function separatePseudonym(register: Register, { parts }: StudentRecord, who: string): Register {
  const isOwn = ({ id, pseudonyms }: StoredRecord): boolean =>
    pseudonyms.join() === who && parts.every(({ into }) => into !== id);
  const part = parts.slice(1).find(isOwn);
  return part === undefined ? withPseudonym(register, who, null, true) : unmergeRecord(register, part.id);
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
