import { m } from '#messages';

export function scoreWords(count: number, par: number | undefined, isAided: boolean): string {
  return par === undefined || isAided || count > par ? m.puzzle_won({ count }) : m.puzzle_won_par();
}
