/** How `check` writes values, proposals and lists. */
import type { Pair } from '../letters.ts';
import { cut } from './lines.ts';

export const json = (value: unknown): string => cut(JSON.stringify(value), 100);

export const pair = (one: Pair | null): string => (one === null ? 'none' : `(${one.n}, ${json(one.value)})`);

/** "A1, A2 and A3", without repetitions. */
export function listed(items: Iterable<string | number>): string {
  const all = [...new Set(items)].map(String);
  return all.length < 2 ? (all[0] ?? 'nobody') : `${all.slice(0, -1).join(', ')} and ${all.at(-1)}`;
}
