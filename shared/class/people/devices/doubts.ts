/** What students can say about the work under a name. None of it takes work away, which only the teaching team can do. */
import { withHoldingsMoved } from '../records/merges.ts';
import {
  addedTo,
  holderOf,
  recordOf,
  withFields,
  withRecords,
  type Holding,
  type Register,
  type StoredRecord,
} from '../records/records.ts';
import { grouped } from '../../base/collections.ts';

/** Raises the flag on every cell in which these stored records have work, even if somebody has looked at it before. */
export function withDoubt(register: Register, doubted: readonly StoredRecord[], doubt: Holding['doubt']): Register {
  const pseudonyms = doubted.flatMap((part) => part.pseudonyms);
  const parts = recordOf(register, doubted[0]?.id ?? '')?.parts ?? [];
  const unseen = (part: StoredRecord): StoredRecord['settled'] =>
    part.settled &&
    Object.fromEntries(
      Object.entries(part.settled).map(([column, one]) => [
        column,
        { ...one, seen: one.seen.filter((who) => !pseudonyms.includes(who)) },
      ]),
    );
  return withRecords(
    register,
    parts.map((part) => ({
      ...part,
      settled: unseen(part),
      ...(doubted.some(({ id }) => id === part.id) && { doubt }),
    })),
  );
}

/** Makes these devices of a student unknown, and parts them from the student's link. Their work stays in the record. */
export function withUnknown(register: Register, parts: readonly StoredRecord[]): Register {
  const record = recordOf(register, parts[0]?.id ?? '');
  if (record === null) return register;
  return [...grouped(parts, (part) => [holderOf(part)])].reduce((now, [holder, paired]) => {
    const isLinked = record.parts.some((one) => holderOf(one) === holder && (one.link ?? one.id === record.id));
    return isLinked
      ? withHoldingsMoved(now, paired, (moved) => ({ ...moved, ...addedTo(record), unknown: true }))
      : withFields(now, paired, { unknown: true });
  }, register);
}
