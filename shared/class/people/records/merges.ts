/** The ways to say whose work it is: merging two records, undoing that, and taking the work under a name out of its record. */
import type { Joined, RecordId } from '../../base/people.ts';
import { pruneReplacements } from './adjustments.ts';
import {
  isVerified,
  NO_CREDENTIALS,
  pinOf,
  withFields,
  withRecords,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from './records.ts';

/** Merges two records. The one that stays is on the roster, or else `into`. */
export function mergeRecords(register: Register, from: StudentRecord, into: StudentRecord): Register | 'both-listed' {
  if (from.id === into.id) return register;
  if (from.listed === null) return mergeRecordInto(register, from, into);
  return into.listed === null ? mergeRecordInto(register, into, from) : 'both-listed';
}

/** A merge lets nobody in. The other's browsers and link go on working only if `into` has no PIN and isn't verified. */
export function mergeRecordInto(register: Register, from: StudentRecord, into: StudentRecord): Register {
  const isGuarded = pinOf(into) !== undefined || isVerified(into);
  const added = pruneReplacements(from.parts).map((part) => ({
    ...part,
    into: part.into ?? into.id,
    ...(isGuarded && { browsers: undefined, link: undefined }),
  }));
  const parts = [...pruneReplacements(into.parts), ...added].map((part, rank) =>
    rank === 0 ? part : { ...part, rank },
  );
  return withRecords(register, parts);
}

export function unmergeRecord(register: Register, id: RecordId): Register {
  const part = register.stored.get(id);
  if (part?.into === undefined) return register;
  return withRecords(register, [{ ...part, into: undefined, rank: undefined, apart: true }]);
}

/**
 * Makes whoever has worked under a record a separate student, with their work, their browsers and their PIN. The roster entry, the
 * link, the accounts and what the instructor has entered stay in the record, as if nobody had used it.
 */
export function withWorkDetached(
  register: Register,
  record: StudentRecord,
  fields: Pick<StoredRecord, 'disowned'> & { readonly joined: Joined | undefined },
): Register {
  const { parts, pseudonyms } = record;
  const numbered = register.numbered + 1;
  const detached: StoredRecord = {
    id: `r${numbered}`,
    pseudonyms,
    browsers: parts.flatMap(({ browsers = [] }) => browsers),
    pin: pinOf(record),
    secondary: parts.flatMap(({ secondary = [] }) => secondary),
    settled: Object.assign({}, ...parts.toReversed().map(({ settled }) => settled)) as StoredRecord['settled'],
    lockedOut: parts.find(({ lockedOut }) => lockedOut)?.lockedOut,
    apart: true,
    ...fields,
  };
  const unused = { ...NO_CREDENTIALS, pseudonyms: [], secondary: undefined, settled: undefined, lockedOut: undefined };
  return withRecords(withFields({ ...register, numbered }, parts, unused), [detached]);
}
