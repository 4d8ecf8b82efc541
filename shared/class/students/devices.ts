/**
 * What a student's device may see and do (ADR 64). A device is a token for one class. A typed name lets it take part and hand in
 * work, but never shows or changes what another device did or what the instructor wrote. That takes proof: a personal link, a
 * campus account, or the instructor's approval. Every request of a student goes through `deviceIn`.
 */
import { memo } from '../collections.ts';
import type { ClassState } from '../model/class.ts';
import type { RecordId, Student } from '../model/people.ts';
import { isStudent, studentByToken } from '../state/students.ts';
import type { Adjustments } from './adjustments.ts';
import { isSameLabel } from './identify.ts';
import {
  claimedRecord,
  partWith,
  recordOf,
  withRecords,
  type NameOf,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from './records.ts';

/** What devices are looked up in. */
export interface Enrolled {
  readonly state: ClassState;
  readonly register: Register;
  readonly tokenHash: (link: string) => string;
}

export interface Device {
  /** The hash of its token. */
  readonly token: string;
  readonly hasProof: boolean;
  /** Its record, with only what the device may see and work on. */
  readonly own: StudentRecord;
  /** Its whole record, which is never for the device's eyes. */
  readonly record: StudentRecord;
  /** The part of the record that gets its new work. */
  readonly part: StoredRecord;
  /** The record whose name it typed, if its work waits apart from that one. */
  readonly claimed: StudentRecord | null;
  /** Who it is in meetings. Null if it has only done homework, or is a link that isn't signed in. */
  readonly student: Student | null;
}

/** Null if the token is no student's. */
export function deviceIn(enrolled: Enrolled, token: string): Device | null {
  const { state, register } = enrolled;
  const entry = entriesIn(enrolled).get(token) ?? arrivalOf(enrolled, token);
  const record = entry && recordOf(register, entry.part);
  const part = record?.parts.find(({ id }) => id === entry?.part);
  if (!entry || !record || !part) return null;
  const claimed = claimedRecord(register, record);
  const found = { token, hasProof: entry.kind !== 'name', record, part, claimed };
  // A link inherits nothing until its student has said whether the work under their name is theirs.
  if (entry.kind === 'link' && !isConfirmed(enrolled, record))
    return { ...found, own: { ...record, pseudonyms: [] }, student: null };

  const held = heldWith(record, part);
  const own = found.hasProof ? record : WITHOUT_PROOF([part, record, claimed], () => withoutProof(held, claimed));
  const device = { ...found, own, student: studentAmong(state, [part, held, own]) };
  if (device.student !== null || entry.kind === 'link') return device;
  // A student who has left is signed out, and only their link leads back. A deleted one is in the register until that is durable.
  return leftAs(state, device) !== null || part.pseudonyms.some((who) => state.deleted.has(who)) ? null : device;
}

/** Every view of the class needs this, and caches what it derives from it. */
const WITHOUT_PROOF = memo<StudentRecord>();

/** The pseudonym under which this device's holder has left the class, if they have. */
export function leftAs({ left }: ClassState, { record, part }: Device): Student | null {
  return heldWith(record, part).pseudonyms.find((who) => left.has(who)) ?? null;
}

/** What a device is told that its record's id is. The real one would show whether the name that it typed is on the roster. */
export function shownIdOf({ hasProof, own }: Device): RecordId {
  return hasProof ? own.id : `r${own.pseudonyms[0] ?? ''}`;
}

/** A class that admits only its roster keeps the students who were in it already. */
export function isAdmissible(state: ClassState, { listed, pseudonyms }: StudentRecord): boolean {
  return !state.listedOnly || listed !== null || pseudonyms.some((who) => isStudent(state, who));
}

interface Entry {
  readonly part: RecordId;
  readonly kind: 'name' | 'proof' | 'link';
}

const ENTRIES = memo<ReadonlyMap<string, Entry>>();
/** Every arrival makes a new register, so each link is hashed only once. */
const LINK_HASHES = new WeakMap<StoredRecord, string>();

function entriesIn({ register, tokenHash }: Enrolled): ReadonlyMap<string, Entry> {
  return ENTRIES([register], () => {
    const entries = new Map<string, Entry>();
    for (const part of register.stored.values()) {
      for (const { token, proof } of part.devices ?? [])
        entries.set(token, { part: part.id, kind: proof ? 'proof' : 'name' });
      if (part.link === undefined) continue;
      const hash = LINK_HASHES.get(part) ?? tokenHash(part.link);
      LINK_HASHES.set(part, hash);
      entries.set(hash, { part: part.id, kind: 'link' });
    }
    return entries;
  });
}

function arrivalOf({ state, register }: Enrolled, token: string): Entry | null {
  const student = studentByToken(state, token);
  const part = student === null ? null : partWith(register, student);
  return part && { part: part.id, kind: 'name' };
}

export const holderOf = ({ holder, id }: StoredRecord): RecordId => holder ?? id;

export function partsHeldWith({ parts }: StudentRecord, part: StoredRecord): readonly StoredRecord[] {
  return parts.filter((one) => holderOf(one) === holderOf(part));
}

/** A record with only the work that this part's devices have done, or share with another part's. */
export function heldWith(record: StudentRecord, part: StoredRecord): StudentRecord {
  const parts = partsHeldWith(record, part);
  if (parts.length === record.parts.length) return record;
  const pseudonyms = record.pseudonyms.filter((who) => parts.some((one) => one.pseudonyms.includes(who)));
  return { ...record, pseudonyms };
}

/** Of all that the instructor has entered, only the extensions apply. */
function withoutProof(held: StudentRecord, claimed: StudentRecord | null): StudentRecord {
  const extensions = Object.entries((claimed ?? held).adjustments).flatMap(([column, { until }]) =>
    until === undefined ? [] : [[column, { until }] as const],
  );
  const own = held.parts.filter(({ pseudonyms }) => pseudonyms.some((who) => held.pseudonyms.includes(who)));
  const since = claimed === null ? Math.min(...own.map((part) => part.since ?? 0)) : Infinity;
  return { ...held, adjustments: Object.fromEntries(extensions) as Adjustments, uploaded: {}, since };
}

/** Paired devices may have arrived as two students. Each keeps its own during that meeting, and they share one from then on. */
function studentAmong(
  { students, absent }: ClassState,
  [part, held, own]: readonly [StoredRecord, StudentRecord, StudentRecord],
): Student | null {
  const present = ({ pseudonyms }: Pick<StoredRecord, 'pseudonyms'>) => pseudonyms.find((who) => students.has(who));
  const away = ({ pseudonyms }: StudentRecord) => pseudonyms.find((who) => absent.has(who));
  return present(part) ?? present(held) ?? away(held) ?? present(own) ?? away(own) ?? null;
}

/** Whether somebody has shown proof of being this student. Earlier releases recorded that only by making the link their token. */
export function isConfirmed(enrolled: Enrolled, { parts, pseudonyms }: StudentRecord): boolean {
  const { students, absent } = enrolled.state;
  const cameByLink = (who: string): boolean =>
    entriesIn(enrolled).get(students.get(who)?.token ?? absent.get(who) ?? '')?.kind === 'link';
  return parts.some(({ confirmed }) => confirmed) || pseudonyms.some(cameByLink);
}

/** Whether a mark that the device earned is kept from it, because the instructor has replaced or excused it. */
export function isOverridden({ hasProof, record }: Pick<Device, 'hasProof' | 'record'>, column: string): boolean {
  const { understanding, participation, excused } = record.adjustments[column] ?? {};
  return !hasProof && (understanding ?? participation ?? excused) !== undefined;
}

/**
 * Whether a device is told that its work waits apart. That needs a name in use like the one that it typed. Otherwise it would
 * learn who is on the roster, or whose identifier it has guessed.
 */
export function isToldToWait(name: string, claimed: StudentRecord, nameOf: NameOf): boolean {
  return claimed.pseudonyms.some((who) => isSameLabel(nameOf(who) ?? '', name));
}

export function isLockedOut({ locked }: ClassState, { part, hasProof }: Device): boolean {
  return locked && !hasProof && part.lockedOut === true;
}

/** The hashes of the tokens of a stored record's devices, apart from its link. */
function tokensOf(enrolled: Enrolled, { pseudonyms, devices = [] }: StoredRecord): readonly string[] {
  const { students, absent } = enrolled.state;
  const arrived = pseudonyms.flatMap((who) => students.get(who)?.token ?? absent.get(who) ?? []);
  const added = devices.map(({ token }) => token);
  const isDevice = (token: string): boolean =>
    !token.startsWith(REVOKED) && entriesIn(enrolled).get(token)?.kind !== 'link';
  return [...new Set([...arrived, ...added])].filter(isDevice);
}

/** Begins a value that replaces a student's token in the log. It is no token's hash. */
export const REVOKED = 'revoked ';

/** One pseudonym for each holder in the record who has a device without proof. */
export function unapprovedIn(enrolled: Enrolled, record: StudentRecord): readonly string[] {
  const parts = record.parts.filter((part) =>
    tokensOf(enrolled, part).some((token) => deviceIn(enrolled, token)?.hasProof === false),
  );
  return [...new Set(parts.flatMap((part) => heldWith(record, part).pseudonyms.slice(0, 1)))];
}

/** A student who has more devices than this is signed out on the one that was added first. */
const MAX_DEVICES = 12;

export function withDevices(register: Register, id: RecordId, tokens: readonly string[], hasProof: boolean): Register {
  const part = register.stored.get(id);
  if (part === undefined) return register;
  const others = (part.devices ?? []).filter(({ token }) => !tokens.includes(token));
  const added = tokens.map((token) => ({ token, ...(hasProof && { proof: true as const }) }));
  const devices = [...others, ...added].slice(-MAX_DEVICES);
  return withRecords(register, [{ ...part, devices, ...(hasProof && { confirmed: true, lockedOut: undefined }) }]);
}

/** Gives proof to the devices of these stored records. Each stays with its own, so that undoing a merge takes it along. */
export function withProof(enrolled: Enrolled, parts: readonly StoredRecord[]): Register {
  return parts.reduce((now, part) => withDevices(now, part.id, tokensOf(enrolled, part), true), enrolled.register);
}

/** Gives proof to all the devices of this pseudonym's holder. Work that waits is approved only by answering its claim. */
export function withApproval(enrolled: Enrolled, who: string): Register | 'changed-meanwhile' {
  const { register } = enrolled;
  const record = recordOf(register, who);
  const part = partWith(register, who);
  if (record === null || part === null || claimedRecord(register, record) !== null) return 'changed-meanwhile';
  return withProof(enrolled, partsHeldWith(record, part));
}

export function withoutToken(register: Register, token: string | undefined): Register {
  const holders = [...register.stored.values()].filter(({ devices }) => devices?.some((one) => one.token === token));
  if (holders.length === 0) return register;
  return withRecords(
    register,
    holders.map((part) => ({ ...part, devices: part.devices?.filter((one) => one.token !== token) })),
  );
}

export function withoutDevices(register: Register, handle: string): Register {
  const parts = recordOf(register, handle)?.parts ?? [];
  return withRecords(
    register,
    parts.flatMap((part) => (part.devices ? { ...part, devices: undefined } : [])),
  );
}
