/**
 * Release 0.11.0 kept the work of a name's later devices in records that waited for the instructor, who then chose between devices
 * rather than tries. Its records are read as today's, so that each cell keeps the try that counted.
 */
import { isNamesake } from '#shared/engine/room/names.ts';
import type { RecordId } from '../../base/people.ts';
import { isNameInUse } from '../roster/identify.ts';
import {
  addedTo,
  byArrival,
  PRECEDENCE,
  recordOf,
  recordsIn,
  withRecords,
  type NameOf,
  type Register,
  type StoredRecord,
} from '../records/records.ts';

interface EarlierRecord extends StoredRecord {
  /** It typed this record's name, which was in use. */
  readonly waitsFor?: RecordId | undefined;
  /** It has joined a record. Its tries counted in place of that record's own only once the instructor had `chosen` them. */
  readonly second?: 'open' | 'kept' | 'chosen' | undefined;
}

export function withEarlierDevices(register: Register, nameOf: NameOf): Register {
  const parts: readonly EarlierRecord[] = [...register.stored.values()];
  const joined = parts.filter(({ second }) => second).map((part) => asJoined(register, nameOf, part));
  const waiting = parts.filter(({ waitsFor }) => waitsFor).sort((a, b) => byArrival(firstOf(a), firstOf(b)));
  return waiting.reduce(
    (now, { id, waitsFor = '' }) => withWaitingWork(now, nameOf, id, waitsFor),
    withRecords(register, joined),
  );
}

const firstOf = ({ pseudonyms, id }: StoredRecord): string => pseudonyms[0] ?? id;

function asJoined(register: Register, nameOf: NameOf, { second, ...part }: EarlierRecord): StoredRecord {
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

function withWaitingWork(register: Register, nameOf: NameOf, id: RecordId, waitsFor: RecordId): Register {
  const own = recordOf(register, id);
  const named = recordOf(register, waitsFor);
  if (own === null) return register;
  const parts = own.parts.map(({ waitsFor: _, ...part }: EarlierRecord): StoredRecord => part);
  if (named === null || named === own) return withRecords(register, parts);
  const place = addedTo(named);
  const hasProof = named.parts.some(({ confirmed }) => confirmed);
  return withRecords(
    register,
    parts.map(({ added: _, ...part }) => ({
      ...part,
      into: place.into,
      rank: place.rank,
      ...(isBare(part) && { added: true }),
      unknown: true,
      ...(!isNameInUse(nameOf(firstOf(part)) ?? '', named, nameOf) && { untold: true }),
      precedence: PRECEDENCE.waited + place.rank,
      ...(hasProof && { doubt: 'unsettled' }),
    })),
  );
}
