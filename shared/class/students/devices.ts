/**
 * What a student's device may see and do (ADR 64). A device is a token for one class. A typed name lets it take part and hand in
 * work, but never shows or changes what another device did or what the instructor wrote. That takes proof: a personal link, a
 * campus account, or the instructor's approval. Every request of a student goes through `deviceIn`.
 */
import { memo } from '../collections.ts';
import type { ClassState } from '../model/class.ts';
import type { RecordId, Student } from '../model/people.ts';
import { studentByToken } from '../state/students.ts';
import type { Adjustments } from './adjustments.ts';
import { isSameLabel } from './identify.ts';
import {
  claimedRecord,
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
  const own = found.hasProof ? record : withoutProof(held, claimed);
  const student = studentAmong(state, [part, held, own]);
  // Leaving the class signs out all of a student's devices. Only a link leads back.
  const hasLeft = student === null && own.pseudonyms.some((who) => state.left.has(who));
  return hasLeft && entry.kind !== 'link' ? null : { ...found, own, student };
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

export function partWith(register: Register, who: string): StoredRecord | null {
  return recordOf(register, who)?.parts.find(({ pseudonyms }) => pseudonyms.includes(who)) ?? null;
}

export const holderOf = ({ holder, id }: StoredRecord): RecordId => holder ?? id;

/** A record with only the work that this part's devices have done, or share with another part's. */
export function heldWith(record: StudentRecord, part: StoredRecord): StudentRecord {
  const parts = record.parts.filter((one) => holderOf(one) === holderOf(part));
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

/** The hashes of the tokens of one holder's devices, apart from links. */
export function tokensOf(enrolled: Enrolled, record: StudentRecord, part: StoredRecord): readonly string[] {
  const { students, absent } = enrolled.state;
  const parts = record.parts.filter((one) => holderOf(one) === holderOf(part));
  const arrived = parts.flatMap(({ pseudonyms }) =>
    pseudonyms.flatMap((who) => students.get(who)?.token ?? absent.get(who) ?? []),
  );
  const added = parts.flatMap(({ devices = [] }) => devices.map(({ token }) => token));
  const isDevice = (token: string): boolean =>
    !token.startsWith(REVOKED) && entriesIn(enrolled).get(token)?.kind !== 'link';
  return [...new Set([...arrived, ...added])].filter(isDevice);
}

/** Begins a value that replaces a student's token in the log. It is no token's hash. */
export const REVOKED = 'revoked ';

/** One pseudonym for each holder in the record who has a device without proof. */
export function unapprovedIn(enrolled: Enrolled, record: StudentRecord): readonly string[] {
  const holders = new Map(
    record.parts.filter(({ pseudonyms }) => pseudonyms.length > 0).map((part) => [holderOf(part), part]),
  );
  return [...holders.values()]
    .filter((part) => tokensOf(enrolled, record, part).some((token) => deviceIn(enrolled, token)?.hasProof === false))
    .flatMap(({ pseudonyms }) => pseudonyms.slice(0, 1));
}

/** A student who has more devices than this is signed out on the one that was added first. */
const MOST_DEVICES = 12;

export function withDevices(register: Register, id: RecordId, tokens: readonly string[], hasProof: boolean): Register {
  const part = register.stored.get(id);
  if (part === undefined) return register;
  const others = (part.devices ?? []).filter(({ token }) => !tokens.includes(token));
  const added = tokens.map((token) => ({ token, ...(hasProof && { proof: true as const }) }));
  const devices = [...others, ...added].slice(-MOST_DEVICES);
  return withRecords(register, [{ ...part, devices, ...(hasProof && { confirmed: true, lockedOut: undefined }) }]);
}

/** Gives proof to all the devices of the holder of this pseudonym. */
export function withApproval(enrolled: Enrolled, who: string): Register {
  const { register } = enrolled;
  const record = recordOf(register, who);
  const part = partWith(register, who);
  if (record === null || part === null) return register;
  const tokens = tokensOf(enrolled, record, part);
  const others = record.parts.filter((one) => holderOf(one) === holderOf(part));
  const gathered = withRecords(
    register,
    others.map((one) => ({ ...one, devices: undefined })),
  );
  return withDevices(gathered, part.id, tokens, true);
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
