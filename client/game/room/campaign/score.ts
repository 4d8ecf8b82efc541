import { countStars } from '#shared/engine/game/verdict.ts';
import type { NightView } from '#shared/wire/room-view.ts';
import { m } from '#messages';

export const STARS_A_NIGHT = 3;

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

export function totalStars(nights: readonly Pick<NightView, 'stars'>[]): number {
  return sum(nights.map(({ stars }) => (stars === null ? 0 : countStars(stars))));
}

/** The totals of a march, and its latest road. Null in any other campaign. */
export function marchTotals(nights: readonly NightView[]): NonNullable<NightView['progress']> | null {
  const all = nights.flatMap(({ progress }) => progress ?? []);
  const total = (field: 'taken' | 'of' | 'length'): number => sum(all.map((one) => one[field]));
  const road = all.at(-1)?.road;
  return road === undefined ? null : { taken: total('taken'), of: total('of'), length: total('length'), road };
}

/** The minimum share of the stars for each rank. */
const RANKS = [
  [1, m.campaign_rank_perfect],
  [0.8, m.campaign_rank_great],
  [0.55, m.campaign_rank_good],
  [0.3, m.campaign_rank_fair],
] as const;

/** The team's title, and the stars that the next one needs. */
export function teamRankOf(stars: number, most: number): { readonly title: string; readonly next: number | null } {
  const needed = RANKS.map(([share]) => Math.ceil(share * most));
  const title = RANKS[needed.findIndex((least) => stars >= least)]?.[1] ?? m.campaign_rank_poor;
  return { title: title(), next: needed.findLast((least) => least > stars) ?? null };
}
