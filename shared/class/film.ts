/** A night's dawn as a discussion shows it: up to the move under discussion, and after the answer on to the charge. */
import type { Origin } from './discussion.ts';

/** One picture. A number is the index of a turning point in the game's story. `pause` is just before the move. */
export type Shot = 'opening' | 'pause' | 'move' | 'charge' | number;

export interface Film {
  readonly before: readonly Shot[];
  readonly after: readonly Shot[];
}

interface Point {
  readonly seq: number;
  readonly letters: readonly unknown[];
}

/** Cuts the story's turning points at the move. Until the answer is out, only letters are shown, so the others are left out. */
export function filmAround({ seq, what }: Pick<Origin, 'seq' | 'what'>, points: readonly Point[]): Film {
  const where = (fits: (point: Point) => boolean) => points.flatMap((point, i) => (fits(point) ? [i] : []));
  const isInStory = what !== 'stopped' && points.some((point) => point.seq === seq + 1);
  return {
    before: ['opening', ...where((point) => point.seq <= seq && point.letters.length > 0), 'pause'],
    after: [...(isInStory ? [] : (['move'] as const)), ...where((point) => point.seq > seq), 'charge'],
  };
}
