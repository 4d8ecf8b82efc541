/**
 * Maps campus accounts to students (ADR 56). An account is tied to a stored record, and signs its student in. It
 * is matched to the roster once, by the identifiers that its provider vouches for, and never by its name. An account in an
 * LMS vouches for none, so it is tied to the roster entry that has its `lmsId`, which only the instructor gives it (ADR 75).
 */
import type { CampusUser, Joined, RecordId } from '../../base/people.ts';
import {
  dormantRecords,
  recordOf,
  recordsIn,
  withRecords,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from './records.ts';
import { IDENTIFIERS, type RosterEntry } from '../roster/roster.ts';

export interface WaitingAccountView extends Omit<CampusUser, 'identifiers' | 'listing'> {
  readonly fromLms?: true;
  /** Whether `label` is vouched for. */
  readonly verified: boolean;
  /** The students on the roster who have one of its identifiers. */
  readonly fits: readonly RecordId[];
}

/** Only the case of ASCII letters is ignored. Folding any more would let a look-alike address pass for a student's. */
export function sameIdentifier(one: string, other: string): boolean {
  const folded = (text: string): string => text.trim().replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase());
  return folded(one) === folded(other);
}

function identifies({ identifiers }: CampusUser, entry: RosterEntry | undefined): boolean {
  return identifiers.some(({ value, field }) =>
    (field === undefined ? IDENTIFIERS : [field]).some((one) => sameIdentifier(entry?.[one] ?? '', value)),
  );
}

function fitting(register: Register, account: CampusUser): readonly StudentRecord[] {
  return recordsIn(register).filter(({ listed }) => identifies(account, listed?.entry));
}

/** An LMS account as if its identifiers were vouched for, which is good enough for a suggestion. */
function asVouched(account: CampusUser): CampusUser {
  const { id, email } = account.listing ?? {};
  const suggested = [id, email].flatMap((value) => (value ? [{ value }] : []));
  return { ...account, identifiers: [...account.identifiers, ...suggested] };
}

export function recordWithLmsId(register: Register, lmsId: string | undefined): StudentRecord | null {
  if (lmsId === undefined) return null;
  const isTied = ({ parts }: StudentRecord): boolean => parts.some(({ entry }) => entry?.lmsId === lmsId);
  return recordsIn(register).find(isTied) ?? dormantRecords(register).find(isTied) ?? null;
}

export function partOfAccount(register: Register, { person, listing }: CampusUser): StoredRecord | null {
  const listed = recordWithLmsId(register, listing?.lmsId);
  return listed?.parts[0] ?? [...register.stored.values()].find(({ account }) => account?.person === person) ?? null;
}

/** Ties an LMS account to a student, who joins the roster if they aren't on it. Without `record`, they are a new student. */
export function withListing(
  register: Register,
  record: StudentRecord | null,
  account: CampusUser,
  now: Joined,
): Register {
  const { name, person, listing } = account;
  if (listing === undefined) return register;
  const numbered = register.numbered + Number(record === null);
  const own: StoredRecord = record?.parts[0] ?? { id: `r${numbered}`, pseudonyms: [], joined: now };
  const entry = own.entry ? { ...own.entry, lmsId: listing.lmsId } : { name, username: null, ...listing };
  const line = own.line ?? Math.max(-1, ...[...register.stored.values()].map((one) => one.line ?? -1)) + 1;
  const tied = withRecords({ ...register, numbered }, [{ ...own, entry, line }]);
  return withoutWaiting(tied, (one) => one.person === person);
}

/** An LMS account stops waiting as soon as the course's roster brings it in. */
export function waitingIn(register: Register): readonly CampusUser[] {
  return register.waiting?.filter(({ listing }) => recordWithLmsId(register, listing?.lmsId) === null) ?? [];
}

export function hasAccount({ parts }: StudentRecord): boolean {
  return parts.some(({ account }) => account !== undefined);
}

/** The only student whom this account fits. Null if that student has, or has had, an account: then the instructor decides. */
export function soleMatchingRecord(register: Register, account: CampusUser): StudentRecord | null {
  const [record, ...others] = fitting(register, account);
  if (record === undefined || others.length > 0) return null;
  return hasAccount(record) || record.parts.some(({ untied }) => untied) ? null : record;
}

export function withAccount(register: Register, part: StoredRecord, { person, label }: CampusUser): Register {
  const tied = { ...part, account: { person, label }, untied: undefined };
  return withoutWaiting(withRecords(register, [tied]), (one) => one.person === person);
}

/** Gives the account a record off the roster, which no upload matches by name. */
export function withNewRecord(register: Register, account: CampusUser): Register {
  const numbered = register.numbered + 1;
  return withAccount({ ...register, numbered }, { id: `r${numbered}`, pseudonyms: [], apart: true }, account);
}

export function findWaitingAccount({ waiting = [] }: Register, person: string): CampusUser | null {
  return waiting.find((one) => one.person === person) ?? null;
}

export function withWaiting(register: Register, account: CampusUser): Register {
  const { waiting = [] } = withoutWaiting(register, ({ person }) => person === account.person);
  return { ...register, waiting: [...waiting, account] };
}

export function withoutWaiting(register: Register, isGone: (account: CampusUser) => boolean): Register {
  const { waiting = [] } = register;
  return waiting.some(isGone) ? { ...register, waiting: waiting.filter((one) => !isGone(one)) } : register;
}

/** Deleting a student also deletes the waiting accounts that have their identifiers. */
export function withoutWaitingFor(register: Register, id: RecordId): Register {
  const parts = recordOf(register, id)?.parts ?? [];
  return withoutWaiting(register, (account) =>
    parts.some(
      ({ entry }) =>
        identifies(asVouched(account), entry) || (account.listing && account.listing.lmsId === entry?.lmsId),
    ),
  );
}

export function waitingAccountViews(register: Register): readonly WaitingAccountView[] {
  return waitingIn(register).map((account) => {
    const { identifiers, listing, ...shown } = account;
    const fits = fitting(register, asVouched(account)).map(({ id }) => id);
    return { ...shown, ...(listing && { fromLms: true }), verified: identifiers.length > 0, fits };
  });
}
