/** The officers share out the ballot numbers in turn, so no number has two owners (PMS §2.4). */
import { armyOf, type Seat } from '../../engine/game/seats.ts';

export interface OfficerLineup {
  readonly armies: number;
  /** The officers who propose, in the order of their first numbers. Default: one for each army. */
  readonly officers?: readonly Seat[];
}

/** The officer's numbers are `first`, `first + step`, `first + 2 * step` and so on. */
export function ownNumbers(officer: Seat, { armies, officers = [] }: OfficerLineup): { first: number; step: number } {
  const nth = officers.indexOf(officer);
  return nth === -1 ? { first: armyOf(officer), step: armies } : { first: nth + 1, step: officers.length };
}

export function isOwnNumber(officer: Seat, among: OfficerLineup, n: number): boolean {
  const { first, step } = ownNumbers(officer, among);
  return n % step === first % step;
}

/** The officer's first three numbers, which are enough to show the pattern. */
export function firstOwnNumbers(officer: Seat, among: OfficerLineup): readonly number[] {
  const { first, step } = ownNumbers(officer, among);
  return [0, 1, 2].map((round) => first + round * step);
}

export function numberAbove(officer: Seat, among: OfficerLineup, above: number): number {
  const { first, step } = ownNumbers(officer, among);
  return first + Math.max(0, Math.floor((above - first) / step) + 1) * step;
}
