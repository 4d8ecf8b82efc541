/** The diagram's filter: one ballot number, one seat, or one ballot number at one seat. */
import type { Letter } from '../game/message-log.ts';
import type { Seat } from '../game/seats.ts';
import { ballotNumberOf, type Mark, type SpaceTime } from './space-time.ts';

export interface Filter {
  readonly n: number | null;
  readonly seat: Seat | null;
}

export const EMPTY_FILTER: Filter = { n: null, seat: null };

export function letterPassesFilter({ n, seat }: Filter, letter: Letter): boolean {
  return (n === null || ballotNumberOf(letter) === n) && (seat === null || [letter.from, letter.to].includes(seat));
}

export function markPassesFilter({ n, seat }: Filter, mark: Mark): boolean {
  return (n === null || ballotNumberOf(mark) === n) && (seat === null || mark.seat === seat);
}

export function ballotNumbersIn({ posted }: Pick<SpaceTime, 'posted'>): readonly number[] {
  const numbers = new Set([...posted.values()].flatMap(({ letter }) => ballotNumberOf(letter) ?? []));
  return [...numbers].sort((a, b) => a - b);
}
