/** The diagram's filter: one ballot number, one seat, or one ballot number at one seat. */
import type { Letter } from '../game/message-log.ts';
import type { Seat } from '../game/seats.ts';
import { numberIn, type Mark, type SpaceTime } from './space-time.ts';

export interface Filter {
  readonly n: number | null;
  readonly seat: Seat | null;
}

export const EVERYTHING: Filter = { n: null, seat: null };

export function wantsLetter({ n, seat }: Filter, letter: Letter): boolean {
  return (n === null || numberIn(letter) === n) && (seat === null || [letter.from, letter.to].includes(seat));
}

export function wantsMark({ n, seat }: Filter, mark: Mark): boolean {
  return (n === null || numberIn(mark) === n) && (seat === null || mark.seat === seat);
}

/** All ballot numbers in the letters, in ascending order. */
export function numbersIn({ posted }: Pick<SpaceTime, 'posted'>): readonly number[] {
  const numbers = new Set([...posted.values()].flatMap(({ letter }) => numberIn(letter) ?? []));
  return [...numbers].sort((a, b) => a - b);
}
