/**
 * What a student's device may see and do (ADR 64). A device is a token for one class. A typed name lets it take part and hand in
 * work, but never shows or changes what another device did or what the instructor wrote. That takes proof: a personal link, a
 * campus account, or the instructor's approval. Every request of a student goes through `deviceIn`.
 */
import { memo } from '../../base/collections.ts';
import type { ColumnId } from '../../base/columns.ts';
import type { RecordId, Student, Trust } from '../../base/people.ts';
import { isStudent, studentByToken } from '../students.ts';
import type { Adjustments } from '../records/adjustments.ts';
import {
  indexOf,
  partIn,
  partsHeldWith,
  partsOfDevice,
  partWith,
  recordOf,
  withFields,
  withRecords,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from '../records/records.ts';
import type { PeopleState } from '../types.ts';

/** What devices are looked up in. */
export interface Enrolled<State extends PeopleState = PeopleState> {
  readonly state: State;
  readonly register: Register;
  readonly tokenHash: (link: string) => string;
}

export interface Device {
  /** The hash of its token. */
  readonly token: string;
  readonly hasProof: boolean;
  /** Its record, with only what the device may see. */
  readonly own: StudentRecord;
  /** Its record, with only the work that it may continue. With proof, that is all but the unknown devices'. */
  readonly held: StudentRecord;
  /** Its whole record, which is never for the device's eyes. */
  readonly record: StudentRecord;
  /** The part of the record that gets its new work. */
  readonly part: StoredRecord;
  /** Who it is in meetings. Null if it has only done homework, or is a link that isn't signed in. */
  readonly student: Student | null;
}

/** Null if the token is no student's. */
export function deviceIn(enrolled: Enrolled, token: string): Device | null {
  const { state, register } = enrolled;
  const linked = linksIn(enrolled).get(token);
  const id = linked ?? indexOf(register).byToken.get(token) ?? arrivalOf(enrolled, token);
  const record = recordOf(register, id ?? '');
  const part = record?.parts.find((one) => one.id === id);
  if (!record || !part) return null;
  const isLink = linked !== undefined;
  const hasProof = isLink || part.devices?.some((one) => one.token === token && one.proof) === true;
  const found = { token, hasProof, record, part };
  // A link inherits nothing until its student has said whether the work under their name is theirs.
  if (isLink && !isConfirmed(enrolled, record)) {
    const nothing = { ...record, pseudonyms: [] };
    return { ...found, own: nothing, held: nothing, student: null };
  }

  const paired = pairedWith(record, part);
  const own = hasProof ? record : WITHOUT_PROOF([part, record], () => withoutProof(paired, part));
  const held = hasProof ? knownWork(record) : own;
  const device = { ...found, own, held, student: studentAmong(state, paired, held) };
  if (device.student !== null || isLink) return device;
  // A student who has left is signed out, and only their link leads back. A deleted one is in the register until that is durable.
  return leftAs(state, device) !== null || part.pseudonyms.some((who) => state.deleted.has(who)) ? null : device;
}

/** Every view of the class needs this, and caches what it derives from it. */
const WITHOUT_PROOF = memo<StudentRecord>();

/** The pseudonym under which this device's holder has left the class, if they have. */
export function leftAs({ left }: PeopleState, { record, part }: Device): Student | null {
  return pairedWith(record, part).pseudonyms.find((who) => left.has(who)) ?? null;
}

/** What a device is told that its record's id is. The real one would show whether the name that it typed is on the roster. */
export function shownIdOf({ hasProof, own }: Device): RecordId {
  return hasProof ? own.id : `r${own.pseudonyms[0] ?? ''}`;
}

/** A class that admits only its roster keeps the students who were in it already. */
export function isAdmissible(state: PeopleState, { listed, pseudonyms }: StudentRecord): boolean {
  return !state.listedOnly || listed !== null || pseudonyms.some((who) => isStudent(state, who));
}

/** How well a stored record's devices are known. Paired devices share their tries, and so any proof. */
export function trustOf(record: StudentRecord, part: StoredRecord): Trust {
  if (part.unknown) return 'unknown';
  return partsHeldWith(record, part).some(({ confirmed }) => confirmed) ? 'proof' : 'known';
}

export function trustIn(record: StudentRecord | null, who: string): Trust {
  const part = partIn(record, who);
  return record && part ? trustOf(record, part) : 'unknown';
}

/** Whether the device is told that another has used its name. */
export const isProvisional = (part: Pick<StoredRecord, 'unknown' | 'untold'> | null | undefined): boolean =>
  part?.unknown === true && !part.untold;

const LINKS = memo<ReadonlyMap<string, RecordId>>();

/** The stored records that have a link, by its hash. */
export function linksIn({ register, tokenHash }: Enrolled): ReadonlyMap<string, RecordId> {
  const { byLink } = indexOf(register);
  return LINKS([byLink], () => new Map([...byLink].map(([link, id]) => [tokenHash(link), id])));
}

function arrivalOf({ state, register }: Enrolled, token: string): RecordId | undefined {
  return partWith(register, studentByToken(state, token) ?? '')?.id;
}

function withOnly(record: StudentRecord, parts: readonly StoredRecord[]): StudentRecord {
  if (parts.length === record.parts.length) return record;
  const pseudonyms = record.pseudonyms.filter((who) => parts.some((one) => one.pseudonyms.includes(who)));
  return { ...record, pseudonyms };
}

/** A record with only the work of this part's devices, and of those paired with them. */
export function pairedWith(record: StudentRecord, part: StoredRecord): StudentRecord {
  return withOnly(record, partsHeldWith(record, part));
}

export function knownWork(record: StudentRecord): StudentRecord {
  return withOnly(
    record,
    record.parts.filter(({ unknown }) => !unknown),
  );
}

/** Of all that the instructor has entered, a known device gets only the extensions. */
function withoutProof(paired: StudentRecord, part: StoredRecord): StudentRecord {
  if (part.unknown) return { ...paired, adjustments: {}, uploaded: {}, since: Infinity, isUnknown: true };
  const extensions = Object.entries(paired.adjustments).flatMap(([column, { until }]) =>
    until === undefined ? [] : [[column, { until }] as const],
  );
  const own = paired.parts.filter(({ pseudonyms }) => pseudonyms.some((who) => paired.pseudonyms.includes(who)));
  const since = Math.min(...own.map((one) => one.since ?? 0));
  return { ...paired, adjustments: Object.fromEntries(extensions) as Adjustments, uploaded: {}, since };
}

/** Paired devices may have arrived as two students. They share one, preferably with a seat. */
export function studentAmong(
  { students, absent }: PeopleState,
  paired: StudentRecord,
  held: StudentRecord,
): Student | null {
  const present = ({ pseudonyms }: StudentRecord) =>
    pseudonyms.find((who) => students.get(who)?.place) ?? pseudonyms.find((who) => students.has(who));
  const away = ({ pseudonyms }: StudentRecord) => pseudonyms.find((who) => absent.has(who));
  return present(paired) ?? away(paired) ?? present(held) ?? away(held) ?? null;
}

/** Whether somebody has shown proof of being this student. Earlier releases recorded that only by making the link their token. */
export function isConfirmed(enrolled: Enrolled, { parts, pseudonyms }: StudentRecord): boolean {
  const { students, absent } = enrolled.state;
  const cameByLink = (who: string): boolean => linksIn(enrolled).has(students.get(who)?.token ?? absent.get(who) ?? '');
  return parts.some(({ confirmed }) => confirmed) || pseudonyms.some(cameByLink);
}

/** Whether a mark that the device earned is kept from it, because the instructor has replaced or excused it, or chosen another try. */
export function isOverridden(
  { hasProof, record, own = record }: Pick<Device, 'hasProof' | 'record'> & Partial<Pick<Device, 'own'>>,
  column: ColumnId,
): boolean {
  const { understanding, participation, excused } = record.adjustments[column] ?? {};
  const chosen = record.parts.map(({ settled }) => settled?.[column]).find(Boolean)?.counts ?? '';
  const isPassedOver = record.pseudonyms.includes(chosen) && !own.pseudonyms.includes(chosen);
  return !hasProof && (isPassedOver || (understanding ?? participation ?? excused) !== undefined);
}

export function isLockedOut({ locked }: PeopleState, { part, hasProof }: Device): boolean {
  return locked && !hasProof && part.lockedOut === true;
}

/** The hashes of the tokens of a stored record's devices, apart from its link. */
export function tokensOf(enrolled: Enrolled, { pseudonyms, devices = [] }: StoredRecord): readonly string[] {
  const { students, absent } = enrolled.state;
  const arrived = pseudonyms.flatMap((who) => students.get(who)?.token ?? absent.get(who) ?? []);
  const added = devices.map(({ token }) => token);
  const isDevice = (token: string): boolean => !token.startsWith(REVOKED) && !linksIn(enrolled).has(token);
  return [...new Set([...arrived, ...added])].filter(isDevice);
}

/** The hashes of the tokens of all a student's devices, and of their links. */
export function tokensIn(enrolled: Enrolled, { parts }: StudentRecord): readonly string[] {
  return parts.flatMap((part) => [...tokensOf(enrolled, part), ...(part.link ? [enrolled.tokenHash(part.link)] : [])]);
}

/** Begins a value that replaces a student's token in the log. It is no token's hash. */
export const REVOKED = 'revoked ';

/** One pseudonym for each holder in the record who has a device without proof. */
export function unapprovedIn(enrolled: Enrolled, record: StudentRecord): readonly string[] {
  const parts = record.parts.filter((part) =>
    tokensOf(enrolled, part).some((token) => deviceIn(enrolled, token)?.hasProof === false),
  );
  return [...new Set(parts.flatMap((part) => pairedWith(record, part).pseudonyms.slice(0, 1)))];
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

/** Gives proof to this pseudonym's devices. Each stays with its own stored record, so that undoing a merge takes it along. */
export function withApproval(enrolled: Enrolled, who: string): Register {
  const { register } = enrolled;
  const parts = partsOfDevice(register, who);
  const known = withFields(register, parts, { unknown: undefined, doubt: undefined });
  return parts.reduce((now, one) => withDevices(now, one.id, tokensOf(enrolled, one), true), known);
}

export function withoutToken(register: Register, token: string | undefined): Register {
  const part = register.stored.get(indexOf(register).byToken.get(token ?? '') ?? '');
  if (part === undefined) return register;
  return withRecords(register, [{ ...part, devices: part.devices?.filter((one) => one.token !== token) }]);
}

export function withoutDevices(register: Register, handle: string): Register {
  return withFields(register, recordOf(register, handle)?.parts ?? [], { devices: undefined });
}
