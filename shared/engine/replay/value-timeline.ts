/** A value over time, with one entry for each event that changed it. Reading any moment takes a binary search. */
import { binarySearch } from '../diagram/binary-search.ts';

export interface ValueTimeline<T> {
  /** The value before the first event. */
  readonly first: T;
  /** Ascending. The value at the same index holds from that event on. */
  readonly seqs: number[];
  readonly values: T[];
}

export function newTimeline<T>(first: T): ValueTimeline<T> {
  return { first, seqs: [], values: [] };
}

/** Sets the value from this event on. If one event sets it twice, the last value wins. */
export function setValueFrom<T>({ first, seqs, values }: ValueTimeline<T>, seq: number, value: T): void {
  if (seqs.at(-1) === seq) {
    seqs.pop();
    values.pop();
  }
  if (value === (values.length === 0 ? first : values.at(-1))) return;
  seqs.push(seq);
  values.push(value);
}

/** The value right after this event. Seq 0 is before the first event. */
export function valueAt<T>({ first, seqs, values }: ValueTimeline<T>, seq: number): T {
  const count = countUpTo(seqs, seq);
  return count === 0 ? first : (values[count - 1] as T);
}

export function countUpTo(ascending: readonly number[], limit: number): number {
  return binarySearch(ascending, (each) => each > limit);
}
