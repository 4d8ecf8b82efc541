/** What a typed name leads to: a new student, or the PIN of one who has joined. */
import type { JoiningRule, RecordId } from '../../base/people.ts';
import {
  isTaken,
  isUnusedRecord,
  keyholderOf,
  partWith,
  pinOf,
  recordOf,
  recordsIn,
  rosterOf,
  withoutPseudonyms,
  withRecords,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from '../records/records.ts';
import { identify, type SelfIdentification, type TypedNames } from '../roster/identify.ts';
import { isStudent } from '../students.ts';
import type { PeopleState } from '../types.ts';
import { withoutBrowser } from './browsers.ts';
import { isPin, waitForPin, withMiss } from './pin.ts';

/** Until the instructor has chosen, the rule follows from the ticks of earlier releases, and from a course that they connected. */
export function joiningRuleOf({ joining, listedOnly, linksOnly }: PeopleState, hasCourse: boolean): JoiningRule {
  return joining ?? (linksOnly || hasCourse ? 'nobody' : listedOnly ? 'roster' : 'anybody');
}

/** Every upload of a roster says whether `only` it may join, so that mustn't undo a choice that it can't express. */
export function joiningAfterUpload(joining: JoiningRule, only: boolean): JoiningRule {
  if (joining === 'nobody') return joining;
  if (only) return 'roster';
  return joining === 'roster' ? 'anybody' : joining;
}

/** Whether a student who isn't in the class may come into it. Somebody off the roster needs a class that takes any name. */
export function isAdmissible(register: Register, joining: JoiningRule, { listed }: StudentRecord): boolean {
  return listed !== null || joining === 'anybody' || joining === 'no-pin' || rosterOf(register).length === 0;
}

export type Placement =
  | { readonly is: 'ambiguous' | 'mistaken' | 'unlisted' | 'closed' }
  /** One of these students has the name. The likeliest is first. */
  | { readonly is: 'taken'; readonly by: readonly StudentRecord[] }
  /** `entry`: the student on the roster whose name it is. `apart`: the name is on the roster, but this is somebody else. */
  | { readonly is: 'new'; readonly entry: StudentRecord | null; readonly apart: boolean };

export function placeName(
  register: Register,
  typed: TypedNames,
  said: SelfIdentification,
  joining: JoiningRule,
): Placement {
  const identity = identify(register, typed, said);
  if (identity.is !== 'settled') return identity;
  const taken = identity.fits.filter(isTaken);
  const isAsked = !said.namesake && (joining !== 'no-pin' || taken.some(pinOf));
  if (taken.length > 0 && isAsked) return { is: 'taken', by: taken };
  if (joining === 'nobody') return { is: 'closed' };
  const entry = identity.fits.find((one) => !isTaken(one)) ?? null;
  const isListed = identity.fits.some(({ listed }) => listed !== null);
  if (joining === 'roster' && !isListed) return { is: 'unlisted' };
  return { is: 'new', entry, apart: entry === null && (isListed || identity.isListed) };
}

export interface PinTried {
  readonly register: Register;
  /** The student whose PIN it is. */
  readonly record: StudentRecord | null;
  /** The milliseconds until a student whom it wasn't tried on takes another. */
  readonly waitMs: number;
}

/** Tries a PIN on namesakes in turn. It counts against each whom it doesn't fit, or a namesake's own PIN would be a free guess. */
export function tryPin(
  register: Register,
  students: readonly RecordId[],
  pin: string,
  { now, hash }: { readonly now: number; readonly hash: (text: string) => string },
): PinTried {
  let waitMs = 0;
  for (const id of students) {
    const record = recordOf(register, id);
    const part = record && keyholderOf(record);
    if (part?.pin === undefined) continue;
    const wait = waitForPin(part.pin, now);
    if (wait > 0) waitMs ||= wait;
    else if (isPin(part.pin, pin, hash)) return { register, record, waitMs: 0 };
    else register = withRecords(register, [{ ...part, pin: withMiss(part.pin, now) }]);
  }
  return { register, record: null, waitMs };
}

/** The person behind a new pseudonym. */
export interface Newcomer {
  readonly name: string | null;
  /** The stored record that gets the pseudonym. If it is null, a new one is made. */
  readonly part: RecordId | null;
  /** What is noted in that record. */
  readonly fields?: Pick<StoredRecord, 'browsers' | 'pin' | 'verified' | 'lockedOut' | 'apart' | 'joined'>;
}

export function withNewcomer(register: Register, who: string, { part, fields }: Newcomer): Register {
  // After a crash, the pseudonym may have been given an empty record of its own.
  const unplaced = partWith(register, who)?.id === part ? register : withoutPseudonyms(register, [who]);
  const rest = (fields?.browsers ?? []).reduce((now, { token }) => withoutBrowser(now, token), unplaced);
  const own = rest.stored.get(part ?? '') ?? { id: `r${who}`, pseudonyms: [] };
  return withRecords(rest, [{ ...own, pseudonyms: [...new Set([...own.pseudonyms, who])], ...fields }]);
}

/** Whether a student has only looked around, in one browser, and nothing else depends on them. */
export function isDisposable(state: PeopleState, record: StudentRecord, hasWorked: (who: string) => boolean): boolean {
  const { listed, parts, pseudonyms } = record;
  const isIdle = pseudonyms.every((who) => !state.present.get(who)?.place && !hasWorked(who));
  const isAlone = parts.flatMap(({ browsers = [] }) => browsers).length === 1 && !parts.some((one) => one.verified);
  const isPlain =
    parts.every(({ entry, link }) => (entry ?? link) === undefined) && isUnusedRecord({ ...record, pseudonyms: [] });
  return isIdle && isAlone && (listed !== null || isPlain);
}

/** Whether every place is taken. A merged student takes one. */
export function isClassFull(state: PeopleState, register: Register, mostStudents: number): boolean {
  // Students who have left free their places, but their records remain, so the number who have left is limited too.
  if (state.left.size >= 2 * mostStudents) return true;
  if (state.present.size + state.absent.size < mostStudents) return false;
  const students = recordsIn(register).filter(({ pseudonyms }) => pseudonyms.some((who) => isStudent(state, who)));
  return students.length >= mostStudents;
}
