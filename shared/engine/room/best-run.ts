/** A room's best run through a campaign: the most progress over all its nights, and then the least time. */
import type { Score } from './events.ts';

export interface BestRun {
  readonly taken: number;
  readonly of: number;
  /** In milliseconds of game time. */
  readonly length: number;
  /** Null if the host changed the seed along the way. */
  readonly road: string | null;
  readonly session: string;
  /** Set if this run beat an earlier one, so never on a room's first run. */
  readonly improved?: true;
}

interface Night {
  readonly session: string;
  readonly nightNumber: number;
  readonly score: Score | null;
}

/** `count` is the number of nights in the campaign. In a tie, the earlier run stays the best. */
export function bestRun(best: BestRun | undefined, nights: readonly Night[], count: number): BestRun | undefined {
  const runs = nights.flatMap((_, i) => wholeRun(nights.slice(i, i + count), count) ?? []);
  const first = [...(best ? [best] : []), ...runs].sort((a, b) => b.taken - a.taken || a.length - b.length)[0];
  return best && first && first !== best ? { ...first, improved: true } : first;
}

/** Null unless these are the nights of one run, from its first to its last, and all are judged. */
function wholeRun(nights: readonly Night[], count: number): BestRun | null {
  const scores = nights.flatMap(({ session, nightNumber, score }, i) =>
    score?.progress && (nightNumber - 1) % count === i ? [{ ...score.progress, length: score.length, session }] : [],
  );
  const last = scores[count - 1];
  if (last === undefined) return null;
  const total = (field: 'taken' | 'of' | 'length'): number => scores.reduce((sum, one) => sum + one[field], 0);
  const road = scores.every((one) => one.road === last.road) ? last.road : null;
  return { taken: total('taken'), of: total('of'), length: total('length'), road, session: last.session };
}
