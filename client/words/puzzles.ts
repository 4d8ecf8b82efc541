/** The words that all puzzles share, in the reader's language. */
import type { PuzzleId } from '../../shared/puzzles/puzzles.ts';
import { m } from '../i18n/generated/messages.js';

type Underscored<Id> = Id extends `${infer Head}-${infer Rest}` ? `${Head}_${Underscored<Rest>}` : Id;

export function puzzleTitle(id: PuzzleId): string {
  return m[`puzzle_${id.replaceAll('-', '_') as Underscored<PuzzleId>}_title`]();
}

export function scoreWords(count: number, par: number | undefined): string {
  if (par === undefined) return m.puzzle_won({ count });
  return count > par ? m.puzzle_won_over({ count: count - par }) : m.puzzle_won_par();
}
