/**
 * Maps campus accounts to students (ADR 56). An account is tied to a personal link, and signing in yields that link. It
 * is matched to the roster once, by the identifiers that its provider vouches for, and never by its name.
 */
import type { CampusUser, RecordId } from '../../base/people.ts';
import { recordOf, recordsIn, withRecords, type Register, type StoredRecord, type StudentRecord } from './records.ts';
import { IDENTIFIERS, type RosterEntry } from '../roster/roster.ts';

export interface WaitingAccountView extends Omit<CampusUser, 'identifiers'> {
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

export function linkOfPerson({ stored }: Register, person: string): string | null {
  return [...stored.values()].find(({ account }) => account?.person === person)?.link ?? null;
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

/** Ties an account to a record. `link` becomes the record's personal link, unless it has one. */
export function withAccount(
  register: Register,
  part: StoredRecord,
  { person, label }: CampusUser,
  link: string,
): Register {
  const tied = { ...part, link: part.link ?? link, account: { person, label }, untied: undefined };
  return withoutWaiting(withRecords(register, [tied]), (one) => one.person === person);
}

/** Gives the account a record off the roster, which no upload matches by name. */
export function withNewRecord(register: Register, account: CampusUser, link: string): Register {
  const numbered = register.numbered + 1;
  return withAccount({ ...register, numbered }, { id: `r${numbered}`, pseudonyms: [], apart: true }, account, link);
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
  return withoutWaiting(register, (account) => parts.some(({ entry }) => identifies(account, entry)));
}

export function waitingAccountViews(register: Register): readonly WaitingAccountView[] {
  return (register.waiting ?? []).map((account) => {
    const { identifiers, ...shown } = account;
    return { ...shown, verified: identifiers.length > 0, fits: fitting(register, account).map(({ id }) => id) };
  });
}
