/** Where a device goes that has only typed a name: into the record of that name if it is the first, and otherwise apart. */
import { isStudent } from '../state/students.ts';
import { hasWorked } from './claims.ts';
import { isAdmissible, isConfirmed, isToldToWait, withoutToken, type Enrolled } from './devices.ts';
import { identify, type SelfIdentification } from './identify.ts';
import {
  countedRecords,
  isUnusedRecord,
  recordsWaitingFor,
  rosterOf,
  withPseudonym,
  withRecords,
  type Holding,
  type NameOf,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from './records.ts';

/** The person behind a new pseudonym. */
export interface Newcomer {
  readonly name: string;
  /** The hash of a token that is new to the class, or whose device was signed out. */
  readonly token?: string;
  /** The stored record that gets the pseudonym. If it is null, a new one is made. */
  readonly part: StoredRecord | null;
  /** What is noted in that record. */
  readonly fields?: Holding & Pick<StoredRecord, 'apart' | 'into' | 'rank'>;
}

export interface Introduction extends SelfIdentification {
  /** True: they have used this name before. False: they want to be told if somebody has. */
  readonly returning?: boolean;
}

export type Placement =
  | { readonly is: 'ambiguous' | 'mistaken' | 'unlisted' }
  /** They must say whether they are one of these students. */
  | { readonly is: 'taken'; readonly by: readonly StudentRecord[] }
  /** `record` is the student whose name it is. `evicts`: a record without work that must make room first. */
  | (Newcomer & { readonly is: 'first' | 'waiting'; readonly record: StudentRecord; readonly evicts?: StudentRecord })
  | (Newcomer & { readonly is: 'stranger'; readonly record: null; readonly evicts?: undefined });

/** `mostStudents` is a limit of the server. */
export function placeName(enrolled: Enrolled, nameOf: NameOf, said: Introduction, mostStudents: number): Placement {
  const { state, register } = enrolled;
  const { name, namesake = false, returning } = said;
  const identity = identify(register, nameOf, said);
  if (identity.is !== 'settled') return identity;
  // Under this rule, an identifier in place of a name would show whether it is somebody's.
  if (state.listedOnly && identity.identified !== null && identity.fits.length === 0) return { is: 'unlisted' };
  const named = identity.fits.length === 0 && identity.identified ? [identity.identified] : identity.fits;
  const fits = named.filter((record) => isAdmissible(state, record));
  const isUsed = (record: StudentRecord): boolean => record.pseudonyms.length > 0 || isConfirmed(enrolled, record);
  const used = namesake && !identity.isProven ? [] : fits.filter(isUsed);
  const free = fits.find((record) => !isUsed(record));
  const since = state.assignments.length || undefined;
  const fields = { since, apart: identity.isListed || undefined };
  const stranger: Placement = state.listedOnly
    ? { is: 'unlisted' }
    : { is: 'stranger', name, record: null, part: null, fields };

  const [record] = used;
  if (record === undefined)
    return free ? { is: 'first', name, record: free, part: free.parts[0], fields: { since } } : stranger;
  const mustAsk = returning === undefined ? free !== undefined : !returning && isToldToWait(name, record, nameOf);
  if (mustAsk && identity.identified === null && !identity.isProven) return { is: 'taken', by: used };
  if (hasNoDevice(enrolled, record))
    return { is: 'first', name, record, part: null, fields: { ...secondPartOf(record), since } };
  const waiting = { is: 'waiting', name, record, part: null, fields: { waitsFor: record.id, since } } as const;
  // A record that was just evicted is in the register until its deletion is durable.
  const others = recordsWaitingFor(register, record).filter(
    ({ pseudonyms }) => !pseudonyms.some((who) => state.deleted.has(who)),
  );
  if (hasRoomToWait(register, record, others, mostStudents)) return waiting;
  const evicts = others.find((one) => isIdle(enrolled, one));
  return evicts ? { ...waiting, evicts } : stranger;
}

/** Earlier releases gave no lasting token for homework, so a student who never came to a meeting has work but no device. */
export function hasNoDevice(enrolled: Enrolled, record: StudentRecord): boolean {
  const { parts, pseudonyms } = record;
  return (
    pseudonyms.every((who) => who.startsWith('p')) &&
    parts.every(({ devices }) => devices === undefined) &&
    !isConfirmed(enrolled, record)
  );
}

/** The fields of a new part of this record, whose work doesn't replace any that the record has. */
export function secondPartOf({ id, parts }: StudentRecord): NonNullable<Newcomer['fields']> {
  return { into: id, rank: Math.max(...parts.map(({ rank = 0 }) => rank)) + 1, second: 'open' };
}

/** How many devices may wait under one name. */
const MAX_WAITING = 5;
/** Each device that has waited stays in the register. A class keeps this many for each place, and every student half as many. */
const DEVICES_PER_PLACE = 8;

function hasRoomToWait(
  register: Register,
  record: StudentRecord,
  waiting: readonly StudentRecord[],
  mostStudents: number,
): boolean {
  const isExtra = ({ waitsFor, second }: StoredRecord): boolean => (waitsFor ?? second) !== undefined;
  const hasFew = [record, ...waiting].flatMap(({ parts }) => parts.filter(isExtra)).length < DEVICES_PER_PLACE / 2;
  return (
    waiting.length < MAX_WAITING &&
    (hasFew || [...register.stored.values()].filter(isExtra).length < DEVICES_PER_PLACE * mostStudents)
  );
}

/** Whether deleting the record would lose nothing: no work, no seat, and nothing that the instructor has entered. */
function isIdle({ state }: Enrolled, record: StudentRecord): boolean {
  const { parts, pseudonyms } = record;
  const isPlain = parts.every(({ entry, link, confirmed }) => (entry ?? link ?? confirmed) === undefined);
  return (
    isPlain &&
    isUnusedRecord({ ...record, pseudonyms: [] }) &&
    pseudonyms.every((who) => !hasWorked(state, who) && !state.students.get(who)?.place)
  );
}

/** Whether every place is taken. A student with several devices takes one, and a device that waits takes none. */
export function isClassFull(enrolled: Enrolled, mostStudents: number): boolean {
  const { state } = enrolled;
  // Students who have left free their places, but their records remain, so the number who have left is limited too.
  if (state.left.size >= 2 * mostStudents) return true;
  return state.students.size + state.absent.size >= mostStudents && placeHolders(enrolled).length >= mostStudents;
}

function placeHolders({ state, register }: Enrolled): readonly StudentRecord[] {
  return countedRecords(register).filter(({ pseudonyms }) => pseudonyms.some((who) => isStudent(state, who)));
}

/**
 * In a full class with a roster, the earliest idle guest makes room for any newcomer. Otherwise made-up names could fill the class,
 * and then show who is on the roster by who still gets in.
 */
export function idleGuestIn(enrolled: Enrolled): StudentRecord | null {
  if (rosterOf(enrolled.register).length === 0) return null;
  return placeHolders(enrolled).find((record) => isIdle(enrolled, record)) ?? null;
}

export function withNewcomer(register: Register, who: string, { part, fields, token }: Newcomer): Register {
  const next = withPseudonym(withoutToken(register, token), who, part?.id ?? null);
  const own = [...next.stored.values()].find(({ pseudonyms }) => pseudonyms.includes(who));
  return own && fields ? withRecords(next, [{ ...own, ...fields }]) : next;
}
