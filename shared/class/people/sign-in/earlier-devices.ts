/**
 * Releases 0.11.0 and 0.12.0 let several devices work under one name without being the same student, and had a stored record for each.
 * This reads them as one student with browsers. Their work all stays. Only the browsers that can't be an impostor's stay signed in.
 */
import { isNamesake } from '#shared/engine/room/names.ts';
import type { RecordId } from '../../base/people.ts';
import {
  byArrival,
  recordOf,
  recordsIn,
  withRecords,
  type Browser,
  type NameOf,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from '../records/records.ts';
import type { PeopleState } from '../types.ts';

export interface EarlierRecord extends StoredRecord {
  /** The hashes of its devices' tokens. The token with which a student arrived is in the log, and is here only with proof. */
  readonly devices?: readonly { readonly token: string; readonly proof?: true }[];
  /** It was added to the record `into` for one more device, and holds nothing else. */
  readonly added?: true;
  /** The stored record whose devices these were paired with. */
  readonly holder?: RecordId;
  /** Its devices only typed a name that was in use. */
  readonly unknown?: true;
  /** The student had shown their link, or the instructor had approved a device. */
  readonly confirmed?: true;
  /** Why its work was flagged. `unsettled`: release 0.11.0 stored it in a way that may hide a conflict. */
  readonly doubt?: 'disowned' | 'namesake' | 'unsettled';
  /** Ranks the tries that it made under another name, or before tries were logged. */
  readonly precedence?: number;
  /** In 0.11.0, it typed this record's name, which was in use. */
  readonly waitsFor?: RecordId;
  /** In 0.11.0, it joined a record. Its tries counted in place of that record's own only once the instructor had `chosen` them. */
  readonly second?: 'open' | 'kept' | 'chosen';
}

/** Of two tries, the one with the lower number counted. Release 0.11.0's choices between devices lie around `known`. */
export const PRECEDENCE = { known: 0, waited: 1e4, unknown: 2e4, moved: 3e4, disowned: 4e4 };

/** Reads 0.11.0's records, in which later devices waited for the instructor, as 0.12.0's. */
export function withWaitingDevices(register: Register, nameOf: NameOf): Register {
  const parts: readonly EarlierRecord[] = [...register.stored.values()];
  const joined = parts.filter(({ second }) => second).map((part) => asJoined(register, nameOf, part));
  const waiting = parts.filter(({ waitsFor }) => waitsFor).sort((a, b) => byArrival(firstOf(a), firstOf(b)));
  return waiting.reduce(
    (now, { id, waitsFor = '' }) => withWaitingWork(now, id, waitsFor),
    withRecords(register, joined),
  );
}

const firstOf = ({ pseudonyms, id }: StoredRecord): string => pseudonyms[0] ?? id;

function asJoined(register: Register, nameOf: NameOf, { second, ...part }: EarlierRecord): EarlierRecord {
  const { rank = 0, holder } = part;
  const name = nameOf(firstOf(part)) ?? '';
  // A student could drop her bad tries by calling their devices namesakes', and pair the good one.
  const mayHaveDropped =
    second === 'open' &&
    holder !== undefined &&
    recordsIn(register).some(
      ({ parts: [own] }) => own.apart && !own.entry && isNamesake(nameOf(firstOf(own)) ?? '', name),
    );
  return {
    ...part,
    ...(isBare(part) && { added: true, into: nameAbove(register, part) }),
    precedence: second === 'chosen' ? -1 - rank : 1 + rank,
    ...(mayHaveDropped && { doubt: 'unsettled' }),
  };
}

/** The nearest record above this one that wasn't just another device's. */
function nameAbove(register: Register, { into }: StoredRecord): RecordId | undefined {
  const parent: EarlierRecord | undefined = register.stored.get(into ?? '');
  return parent?.second ? nameAbove(register, parent) : into;
}

const isBare = ({ entry, link, adjustments, uploaded }: StoredRecord): boolean =>
  (entry ?? link ?? adjustments ?? uploaded) === undefined;

function withWaitingWork(register: Register, id: RecordId, waitsFor: RecordId): Register {
  const own = recordOf(register, id);
  const named = recordOf(register, waitsFor);
  if (own === null || named === null || named === own) return register;
  const rank = Math.max(...named.parts.map((part) => part.rank ?? 0)) + 1;
  const hasProof = named.parts.some(({ confirmed }: EarlierRecord) => confirmed);
  const waited = ({ added: _, ...part }: EarlierRecord): EarlierRecord => ({
    ...part,
    into: named.id,
    rank,
    ...(isBare(part) && { added: true }),
    unknown: true,
    precedence: PRECEDENCE.waited + rank,
    ...(hasProof && { doubt: 'unsettled' }),
  });
  return withRecords(register, own.parts.map(waited));
}

/** The token of a worksheet or an attempt. It stays valid with the device that it was issued to, and not at all if that is unknown. */
export interface WorkToken {
  readonly token: string;
  readonly device: string | undefined;
}

export interface EarlierClass {
  readonly state: PeopleState;
  readonly tokenHash: (token: string) => string;
  readonly workTokensOf: (who: string) => readonly WorkToken[];
}

/** Gives a student their browsers, and moves the work of their added devices into the stored records whose names these used. */
export function withDevicesAsBrowsers(register: Register, record: StudentRecord, earlier: EarlierClass): Register {
  const parts: readonly EarlierRecord[] = record.parts;
  const { verified, browsers } = credentialsOf(record, earlier);
  const homeOf = (part: EarlierRecord): EarlierRecord => {
    const parent = parts.find(({ id }) => id === part.into);
    return part.added && parent ? homeOf(parent) : part;
  };
  const upgraded = parts.map((part): StoredRecord => {
    const home = homeOf(part);
    // Assignments and sections may name the record, so its id must still lead to the student.
    if (home !== part) return { id: part.id, pseudonyms: [], into: part.into, rank: part.rank, joined: home.joined };
    const own = parts.filter((one) => homeOf(one) === part);
    const secondary = own.flatMap(({ unknown, pseudonyms }) => (unknown ? pseudonyms : []));
    return {
      ...withoutEarlierFields(part),
      pseudonyms: own.flatMap(({ pseudonyms }) => pseudonyms),
      browsers: own.flatMap((one) => browsers.get(one) ?? []),
      ...(own.some((one) => verified.includes(one)) && { verified: true }),
      ...(verified.length > 0 && { lockedOut: undefined }),
      ...(secondary.length > 0 && { secondary }),
    };
  });
  return withRecords(register, upgraded);
}

const EARLIER_FIELDS = new Set(
  'earlier devices added holder unknown untold confirmed doubt precedence since taken waitsFor second'.split(' '),
);

function withoutEarlierFields(part: EarlierRecord): StoredRecord {
  const fields = Object.entries(part).filter(([name]) => !EARLIER_FIELDS.has(name));
  return { ...Object.fromEntries(fields), id: part.id, pseudonyms: part.pseudonyms };
}

/** A verified student keeps the browsers with proof, and so does a class that required links. Anybody else keeps the known ones. */
function credentialsOf(record: StudentRecord, { state, tokenHash, workTokensOf }: EarlierClass) {
  const parts: readonly EarlierRecord[] = record.parts;
  const arrivalsOf = ({ pseudonyms }: EarlierRecord): readonly string[] =>
    pseudonyms.flatMap((who) => state.present.get(who)?.token ?? state.absent.get(who) ?? []);
  const linkOf = ({ link }: EarlierRecord): readonly string[] => (link === undefined ? [] : [tokenHash(link)]);
  // Releases before 0.11.0 recorded proof only by making the link the student's token.
  const arrivals = parts.flatMap(arrivalsOf);
  const verified = parts.filter((part) => part.confirmed ?? linkOf(part).some((link) => arrivals.includes(link)));
  const needsProof = verified.length > 0 || state.linksOnly;
  const work = record.pseudonyms.flatMap(workTokensOf);

  const devicesOf = (part: EarlierRecord): readonly string[] => {
    const paired = parts.filter((one) => (one.holder ?? one.id) === (part.holder ?? part.id));
    const pseudonyms = paired.flatMap((one) => one.pseudonyms);
    // A device with proof could take part under any known device's pseudonym.
    const usable = parts.filter((one) => paired.includes(one) || (needsProof && !one.unknown));
    const hasLeft = pseudonyms.some((who) => state.left.has(who)) && usable.flatMap(arrivalsOf).length === 0;
    // A part that isn't `earlier` was salvaged from a damaged row, which may have said that its device was unknown or had no proof.
    if (!part.earlier || hasLeft || (part.unknown && !needsProof)) return [];
    const devices = (part.devices ?? []).filter(({ proof }) => proof ?? !needsProof).map(({ token }) => token);
    // A token that was revoked has been replaced in the log by a value that is no hash.
    return needsProof ? devices : [...arrivalsOf(part).filter((token) => !token.startsWith('revoked ')), ...devices];
  };

  const browsersOf = (part: EarlierRecord): readonly Browser[] => {
    const links = verified.length > 0 ? linkOf(part) : [];
    return [...new Set([...devicesOf(part), ...links])].map((token) => {
      const workTokens = work.flatMap((one) => (one.device === token && one.token !== token ? one.token : []));
      return { token, ...(links.includes(token) && { vouched: true }), ...(workTokens.length > 0 && { workTokens }) };
    });
  };
  return { verified, browsers: new Map(parts.map((part) => [part, browsersOf(part)])) };
}
