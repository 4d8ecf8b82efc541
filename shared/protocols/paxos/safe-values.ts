/**
 * What a set of promises allows (PMS §2.2, phase 2a; `ShowsSafeAt` in Voting.tla). It allows v if some quorum reports v
 * with its highest number, or reports nothing.
 */
import type { Pair } from './letters.ts';

/** For each army whose general answered: the vote that it reported, or null for none. */
export type Reports = ReadonlyMap<number, Pair | null>;

/** A set of allowed values. `open` means that any value is allowed. */
export interface Allowed {
  readonly values: ReadonlySet<string>;
  readonly open: boolean;
}

/** How many reports carry no number above n; "nothing accepted" counts as 0. */
function countUpTo(reports: Reports, n: number): number {
  let count = 0;
  for (const report of reports.values()) if ((report?.n ?? 0) <= n) count += 1;
  return count;
}

/** Counts instead of searching all quorums: one has the highest report (m, v) exactly if one reports nothing above m. */
export function valuesAllowedBy(reports: Reports, quorum: number): Allowed {
  const values = new Set<string>();
  for (const report of reports.values()) {
    if (report !== null && countUpTo(reports, report.n) >= quorum) values.add(report.value);
  }
  return { values, open: countUpTo(reports, 0) >= quorum };
}

export function allowsValue({ values, open }: Allowed, value: string): boolean {
  return open || values.has(value);
}

/** The highest-numbered reports: more than one value only where somebody erred. Empty when nothing is reported. */
export function highestReported(reports: Reports): readonly string[] {
  let highest = 0;
  for (const report of reports.values()) highest = Math.max(highest, report?.n ?? 0);
  const values = new Set<string>();
  for (const report of reports.values()) if (report?.n === highest) values.add(report.value);
  return [...values];
}
