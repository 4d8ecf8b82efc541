/** Where a device goes that has only typed a name: into the record of that name, where it is known only if it is the first. */
import { isHomeworkPseudonym, type Joined } from '../../base/people.ts';
import { isStudent } from '../students.ts';
import {
  isAdmissible,
  isConfirmed,
  pairedWith,
  tokensOf,
  withoutToken,
  type Device,
  type DeviceLookup,
} from './devices.ts';
import { identify, isNameInUse, type SelfIdentification, type TypedNames } from '../roster/identify.ts';
import {
  addedTo,
  isUnusedRecord,
  partsHeldWith,
  partWith,
  recordsIn,
  rosterOf,
  withoutPseudonyms,
  withRecords,
  type DeviceOwnership,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from '../records/records.ts';
import type { PeopleState } from '../types.ts';

/** The person behind a new pseudonym. */
export interface Newcomer {
  readonly name: string;
  /** The hash of a token that is new to the class, or whose device was signed out. */
  readonly token?: string;
  /** The stored record that gets the pseudonym. If it is null, a new one is made. */
  readonly part: StoredRecord | null;
  /** What is noted in that record. */
  readonly fields?: DeviceOwnership & Pick<StoredRecord, 'apart' | 'into' | 'rank' | 'added' | 'joined'>;
}

export interface Introduction extends SelfIdentification {
  /** True: they have used this name before. False: they want to be told if somebody has. */
  readonly returning?: boolean;
}

export type Placement =
  | { readonly is: 'ambiguous' | 'mistaken' | 'unlisted' | 'crowded' }
  /** They must say whether they are one of these students. */
  | { readonly is: 'taken'; readonly by: readonly StudentRecord[] }
  /** `record` is the student whose name it is. `evicts`: the pseudonyms of an idle device that must make room first. */
  | (Newcomer & { readonly is: 'first' | 'later'; readonly record: StudentRecord; readonly evicts?: readonly string[] })
  | (Newcomer & { readonly is: 'stranger'; readonly record: null; readonly evicts?: undefined });

/** What a class has stored about its pseudonyms' work. It comes from the subjects above. */
export interface WorkLookup {
  readonly assignmentCount: number;
  /** Whether the pseudonym has voted, played, opened homework or been marked for a meeting. */
  readonly hasWorked: (who: string) => boolean;
  /** The same, except that merely opening something is no work. */
  readonly hasBegunWork: (who: string) => boolean;
}

/** How many devices may be added under one name, and how many of those may have done nothing. */
const MAX_ADDED = { all: 64, idle: 5 };

export function placeName(
  lookup: DeviceLookup,
  typed: TypedNames,
  said: Introduction,
  joined: Joined,
  work: WorkLookup,
): Placement {
  const { state, register } = lookup;
  const { name, namesake = false, returning } = said;
  const identity = identify(register, typed, said);
  if (identity.is !== 'settled') return identity;
  // Under this rule, an identifier in place of a name would show whether it is somebody's.
  if (state.listedOnly && identity.identified !== null && identity.fits.length === 0) return { is: 'unlisted' };
  const named = identity.fits.length === 0 && identity.identified ? [identity.identified] : identity.fits;
  const fits = named.filter((record) => isAdmissible(state, record));
  const isUsed = (record: StudentRecord): boolean => record.pseudonyms.length > 0 || isConfirmed(lookup, record);
  const used = namesake && !identity.isProven ? [] : fits.filter(isUsed);
  const free = fits.find((record) => !isUsed(record));
  const since = work.assignmentCount || undefined;

  const [record] = used;
  if (record === undefined) {
    if (free) return { is: 'first', name, record: free, part: free.parts[0], fields: { since } };
    const fields = { since, joined, apart: identity.isListed || undefined };
    return state.listedOnly ? { is: 'unlisted' } : { is: 'stranger', name, record: null, part: null, fields };
  }
  const isTold = isNameInUse(name, record, typed.of);
  const mustAsk = returning === undefined ? free !== undefined : !returning && (isTold || free !== undefined);
  if (mustAsk && !namesake && (isTold || (identity.identified === null && !identity.isProven)))
    return { is: 'taken', by: used };
  const added = { name, record, part: null, fields: { ...addedTo(record), since, joined } };
  if (hasNoDevice(lookup, record)) return { ...added, is: 'first' };
  const fields = { ...added.fields, unknown: true, untold: !isTold || undefined } as const;
  // A device that was just evicted is in the register until its deletion is durable.
  const others = record.parts.filter((part) => part.added && !part.pseudonyms.some((who) => state.deleted.has(who)));
  const idle = (others.length < MAX_ADDED.idle ? [] : others)
    .filter(({ unknown, holder, id }) => unknown && (holder ?? id) === id)
    .map((part) => pairedWith(record, part).pseudonyms)
    .filter((pseudonyms) => isIdle(state, pseudonyms, work.hasWorked));
  if (others.length < MAX_ADDED.all && idle.length < MAX_ADDED.idle) return { ...added, is: 'later', fields };
  return idle[0] ? { ...added, is: 'later', fields, evicts: idle[0] } : { is: 'crowded' };
}

/** Earlier releases gave no lasting token for homework, so a student who never came to a meeting has work but no device. */
export function hasNoDevice(lookup: DeviceLookup, record: StudentRecord): boolean {
  const { parts, pseudonyms } = record;
  return (
    pseudonyms.every(isHomeworkPseudonym) &&
    parts.every(({ devices }) => devices === undefined) &&
    !isConfirmed(lookup, record)
  );
}

/** Whether deleting these pseudonyms would lose no work, no attendance and no seat. */
function isIdle(state: PeopleState, pseudonyms: readonly string[], hasWorked: (who: string) => boolean): boolean {
  return pseudonyms.every((who) => !state.present.get(who)?.place && !hasWorked(who));
}

/** Whether nothing but its devices is stored about the student. */
function isPlain(record: StudentRecord): boolean {
  return (
    record.parts.every(({ entry, link, confirmed }) => (entry ?? link ?? confirmed) === undefined) &&
    isUnusedRecord({ ...record, pseudonyms: [] })
  );
}

/** Whether a device has done no more than look around, and nothing else depends on it. It needn't be its name's only one. */
export function isDisposable(lookup: DeviceLookup, { own, record, part, hasProof }: Device, work: WorkLookup): boolean {
  const isWholeStudent = record.listed === null && own.pseudonyms.length === record.pseudonyms.length;
  const isAlone = partsHeldWith(record, part).flatMap((one) => tokensOf(lookup, one)).length === 1;
  const isUnused = isIdle(lookup.state, own.pseudonyms, work.hasBegunWork);
  return !hasProof && isAlone && isUnused && (!isWholeStudent || isPlain(record));
}

/** Whether every place is taken. A student with several devices takes one. */
export function isClassFull(lookup: DeviceLookup, mostStudents: number): boolean {
  const { state } = lookup;
  // Students who have left free their places, but their records remain, so the number who have left is limited too.
  if (state.left.size >= 2 * mostStudents) return true;
  return state.present.size + state.absent.size >= mostStudents && placeHolders(lookup).length >= mostStudents;
}

function placeHolders({ state, register }: DeviceLookup): readonly StudentRecord[] {
  return recordsIn(register).filter(({ pseudonyms }) => pseudonyms.some((who) => isStudent(state, who)));
}

/**
 * In a full class with a roster, the earliest idle guest makes room for any newcomer. Otherwise made-up names could fill the class,
 * and then show who is on the roster by who still gets in.
 */
export function idleGuestIn(lookup: DeviceLookup, work: WorkLookup): StudentRecord | null {
  if (rosterOf(lookup.register).length === 0) return null;
  return (
    placeHolders(lookup).find((one) => isPlain(one) && isIdle(lookup.state, one.pseudonyms, work.hasWorked)) ?? null
  );
}

export function withNewcomer(register: Register, who: string, { part, fields, token }: Newcomer): Register {
  // After a crash, the pseudonym may have been given an empty record of its own.
  const rest = withoutToken(
    partWith(register, who)?.id === part?.id ? register : withoutPseudonyms(register, [who]),
    token,
  );
  const own = rest.stored.get(part?.id ?? '') ?? { id: `r${who}`, pseudonyms: [] };
  return withRecords(rest, [{ ...own, pseudonyms: [...new Set([...own.pseudonyms, who])], ...fields }]);
}
