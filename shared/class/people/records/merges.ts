/** The instructor's ways to say whose work it is: merging records, separating them, and giving a device to another student. */
import type { Joined, RecordId } from '../../base/people.ts';
import { pruneReplacements } from './adjustments.ts';
import { trustOf } from '../devices/devices.ts';
import {
  addedTo,
  NO_HOLDING,
  partsOfDevice,
  partWith,
  PRECEDENCE,
  recordOf,
  withFields,
  withoutPseudonyms,
  withRecords,
  type Holding,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from './records.ts';

/** Merges two records. The one that stays is on the roster, or else the one from which the other was taken, or else `into`. */
export function mergeRecords(register: Register, from: StudentRecord, into: StudentRecord): Register | 'both-listed' {
  if (from.id === into.id) return register;
  if (from.listed !== null && into.listed !== null) return 'both-listed';
  const isReversed = from.listed !== null || (into.listed === null && wasTakenFrom(register, into.parts[0], from.id));
  const [gone, kept] = isReversed ? [into, from] : [from, into];
  return withDevicesReturned(mergeRecordInto(register, gone, kept), kept.id);
}

const wasTakenFrom = (register: Register, { taken }: Holding, id: RecordId): boolean =>
  recordOf(register, taken?.from ?? '')?.id === id;

/** Notes where a device is taken from, unless it has been taken from somebody else before. */
export function withOriginNoted(register: Register, who: string, from: RecordId): Register {
  return partsOfDevice(register, who).reduce((now, part) => {
    const { unknown, untold, doubt, precedence } = part;
    return withFields(now, [part], { taken: part.taken ?? { from, unknown, untold, doubt, precedence } });
  }, register);
}

/** A student's devices that had been taken from them are as well known as before, unless they have gained proof since. */
export function withDevicesReturned(register: Register, handle: string): Register {
  const record = recordOf(register, handle);
  const returned = record?.parts.filter((part) => wasTakenFrom(register, part, record.id)) ?? [];
  return returned.reduce((now, part) => {
    const { unknown, untold, doubt, precedence } = part.taken ?? {};
    const hasProof = record !== null && trustOf(record, part) === 'proof';
    return withFields(now, [part], { taken: undefined, precedence, ...(!hasProof && { unknown, untold, doubt }) });
  }, register);
}

export function mergeRecordInto(register: Register, from: StudentRecord, into: StudentRecord): Register {
  const added = pruneReplacements(from.parts).map((part) => ({ ...part, into: part.into ?? into.id }));
  const parts = [...pruneReplacements(into.parts), ...added].map((part, rank) =>
    rank === 0 ? part : { ...part, rank },
  );
  return withRecords(register, parts);
}

/** Proof was for the student whom a device leaves. */
const withoutProof = ({ devices }: Holding): Holding => ({
  devices: devices?.map(({ token }) => ({ token })),
  confirmed: undefined,
  doubt: undefined,
});

/** The device is the first of a student of its own. */
const AS_FIRST = { unknown: undefined, untold: undefined, precedence: undefined, added: undefined } as const;

/** Merges a record on nobody's word, as when its name fits a roster entry that is in use. Its tries then displace none. */
export function mergeAsUnknown(
  register: Register,
  from: StudentRecord,
  into: StudentRecord,
  isTold: boolean,
): Register {
  const demoted = (part: StoredRecord): StoredRecord => ({
    ...part,
    ...(!part.confirmed && { unknown: true, untold: !isTold || undefined }),
    precedence: PRECEDENCE.moved,
  });
  const [own, ...merged] = from.parts;
  return mergeRecordInto(register, { ...from, parts: [demoted(own), ...merged.map(demoted)] }, into);
}

export function unmergeRecord(register: Register, id: RecordId): Register {
  const part = register.stored.get(id);
  if (part?.into === undefined) return register;
  const alone = { ...part, ...AS_FIRST, into: undefined, rank: undefined, apart: true } as const;
  const apart = withRecords(register, [alone]);
  const parts = part.added ? (recordOf(apart, id)?.parts ?? []) : [];
  return withRecords(
    apart,
    parts.map((one) => ({ ...one, ...withoutProof(one) })),
  );
}

/**
 * Gives a pseudonym a record of its own. If it had one before a merge, it gets that back with its adjustments. Otherwise the devices
 * that it shared with other pseudonyms are signed out, because nothing says whose they are.
 */
export function separatePseudonym(register: Register, who: string, now: Joined): Register {
  const { parts = [] } = recordOf(register, who) ?? {};
  const source = partWith(register, who);
  if (source === null) return register;
  const isAlone = source.pseudonyms.length === 1;
  if (isAlone && source !== parts[0] && parts.every(({ into }) => into !== source.id))
    return unmergeRecord(register, source.id);
  const rest = withoutPseudonyms(withRecords(register, [{ ...source, devices: undefined }]), [who]);
  const numbered = rest.numbered + 1;
  const { since, joined = now } = source;
  const own = { id: `r${numbered}`, pseudonyms: [who], apart: true, since, joined } as const;
  return withRecords({ ...rest, numbered }, [{ ...own, ...(isAlone && withoutProof(source)) }]);
}

/**
 * Takes the pseudonyms and devices of these stored records into ones of their own, which `place` completes. What the instructor has entered,
 * and any link, stay where they are.
 */
export function withHoldingsMoved(
  register: Register,
  parts: readonly StoredRecord[],
  place: (moved: StoredRecord, first: RecordId) => StoredRecord,
): Register {
  let { numbered } = register;
  const ids = parts.map(({ id, added }) => (added ? id : `r${(numbered += 1)}`));
  const [first = ''] = ids;
  const moved = parts.map(({ pseudonyms, devices, since, lockedOut, precedence, joined, taken }, i) =>
    place(
      { id: ids[i] ?? first, pseudonyms, devices, since, lockedOut, precedence, joined, taken, holder: first },
      first,
    ),
  );
  const emptied = parts.map((part) => ({ ...part, ...NO_HOLDING, pseudonyms: [] }));
  return withRecords({ ...register, numbered }, [...emptied, ...moved]);
}

/** Gives a pseudonym's device, and those paired with it, to another student. Without one, they become a student of their own. */
export function withWorkMoved(register: Register, who: string, to: StudentRecord | null, now: Joined): Register {
  return withHoldingsMoved(register, partsOfDevice(register, who), (moved, first) => {
    const own = { ...moved, ...withoutProof(moved) };
    if (to !== null) return { ...own, ...addedTo(to), unknown: true, precedence: PRECEDENCE.moved };
    const whose = own.id === first ? ({ apart: true } as const) : ({ into: first, rank: 1, added: true } as const);
    return { ...own, precedence: undefined, joined: own.joined ?? now, ...whose };
  });
}
