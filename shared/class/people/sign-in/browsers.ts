/**
 * Which student a browser is signed in as (ADR 64). A browser has one token for a class, and is either that student in every
 * respect or not at all. Every request of a student goes through `signedInWith`.
 */
import type { JoiningRule, RecordId, Student } from '../../base/people.ts';
import {
  indexOf,
  isSecondary,
  keyholderOf,
  pinOf,
  recordOf,
  withFields,
  withRecords,
  type Browser,
  type Register,
  type StudentRecord,
} from '../records/records.ts';
import type { PeopleState } from '../types.ts';
import type { StoredPin } from './pin.ts';

export interface SignedIn {
  readonly browser: Browser;
  readonly record: StudentRecord;
  /** Who they are in meetings. Null if they have only done homework under an earlier release. */
  readonly student: Student | null;
}

/** Some apps that scan QR codes forget everything each week. Beyond this many browsers, the oldest is signed out. */
const MAX_BROWSERS = 50;

const hasToken = ({ token, workTokens }: Browser, hash: string): boolean =>
  token === hash || workTokens?.includes(hash) === true;

/** Null if the token with this hash is no student's. */
export function signedInWith(state: PeopleState, register: Register, token: string): SignedIn | null {
  const id = indexOf(register).byToken.get(token) ?? '';
  const record = recordOf(register, id);
  const browser = register.stored.get(id)?.browsers?.find((one) => hasToken(one, token));
  if (record === null || browser === undefined) return null;
  const student = studentOf(state, record);
  // A deleted student is in the register until the deletion is durable.
  const isOut = student === null && record.pseudonyms.some((who) => state.left.has(who) || state.deleted.has(who));
  return isOut ? null : { browser, record, student };
}

/** The pseudonym under which a student takes part in meetings. A merged student has several, and keeps the one that has a seat. */
export function studentOf({ present, absent }: PeopleState, record: StudentRecord): Student | null {
  const rank = (who: string): number => {
    const attendance = present.get(who)?.place ? 3 : present.has(who) ? 2 : Number(absent.has(who));
    return attendance === 0 ? 0 : 2 * attendance + Number(!isSecondary(record, who));
  };
  let best: Student | null = null;
  for (const { pseudonyms } of record.parts)
    for (const who of pseudonyms) if (rank(who) > (best === null ? 0 : rank(best))) best = who;
  return best;
}

/** The pseudonym under which a student has left the class. Null unless they have. */
export function leftAs(state: PeopleState, record: StudentRecord): Student | null {
  return studentOf(state, record) === null ? (record.pseudonyms.find((who) => state.left.has(who)) ?? null) : null;
}

export function isLockedOut({ locked }: PeopleState, { parts }: StudentRecord): boolean {
  return locked && parts.every(({ lockedOut, pseudonyms }) => lockedOut ?? pseudonyms.length === 0);
}

export function needsPin({ browser, record }: SignedIn, joining: JoiningRule): boolean {
  return pinOf(record) === undefined && !browser.vouched && joining !== 'no-pin';
}

/** Signs a browser in under this stored record, and out of any other. */
export function withBrowser(register: Register, id: RecordId, browser: Browser): Register {
  const rest = withoutBrowser(register, browser.token);
  const part = rest.stored.get(id);
  if (part === undefined) return register;
  return withRecords(rest, [{ ...part, browsers: [...(part.browsers ?? []), browser].slice(-MAX_BROWSERS) }]);
}

export function withoutBrowser(register: Register, token: string): Register {
  const part = register.stored.get(indexOf(register).byToken.get(token) ?? '');
  if (part === undefined) return register;
  return withRecords(register, [{ ...part, browsers: part.browsers?.filter((one) => !hasToken(one, token)) }]);
}

/** Leaving the class signs a student out everywhere, and neither coming back nor a merge undoes that. */
export function withoutBrowsersOfLeaver(state: PeopleState, register: Register, who: Student): Register {
  const record = recordOf(register, who);
  return record === null || leftAs(state, record) === null
    ? register
    : withFields(register, record.parts, { browsers: undefined });
}

/** A new PIN signs out the student's other browsers, except those that came by link or account. */
export function withNewPin(register: Register, { browser, record }: SignedIn, pin: StoredPin): Register {
  const { id } = keyholderOf(record);
  const parts = record.parts.map((part) => ({
    ...part,
    browsers: part.browsers?.filter((one) => one === browser || one.vouched),
    ...(part.id === id && { pin }),
  }));
  return withRecords(register, parts);
}
