import type { BattleSetView } from '#shared/wire/room-view.ts';
import { m } from '#messages';
import type { DawnBattle } from '#client/ui/board/battle.ts';
import { battleTitle } from '#client/ui/words/story.ts';
import type { RoomCardModel } from '../rooms/room-card-model.svelte.ts';

/** What the projector may show of a room's battles. It is limited because the players can see it, and it lists their names. */
export interface WallBattle {
  readonly title: string;
  /** A battle that somebody played alone has no winner here, because that would say whether they erred. */
  readonly set: Pick<BattleSetView, 'battles'> | null;
  /** Null until the battle is over, when the players learn how it went too. It never says who erred. */
  readonly dawn: { readonly words: string; readonly battle: DawnBattle } | null;
}

export function battleOnWall(card: Pick<RoomCardModel, 'model' | 'summary' | 'review'>): WallBattle {
  const { view } = card.model;
  if (!view?.series) return { title: '', set: null, dawn: null };
  const { set, series, game } = view;
  const name = set === null ? m.series_battle(series) : battleTitle(set.trick);
  return {
    title: view.phase === 'playing' && game?.running === false ? m.wall_paused() : name,
    set: set && { battles: set.battles.map((one) => (one.alone ? { ...one, winner: null } : one)) },
    dawn: view.phase === 'over' ? dawnOf(card) : null,
  };
}

function dawnOf({ model: { view }, summary, review }: Parameters<typeof battleOnWall>[0]): WallBattle['dawn'] {
  // The card lags behind the view, so its review may still be that of the battle before.
  if (view === null || review === null || summary?.session !== view.game?.session) return null;
  const scored = view.set?.battles.at(-1);
  const people = view.seats.filter(({ member, bot }) => member !== null && !bot);
  const { battle } = review.summary();
  if (battle === null || (scored ? scored.alone || scored.winner === null : people.length < 2)) return null;
  const hours = new Set(battle.orders.flatMap(({ hour }) => hour ?? []));
  const [value = ''] = hours;
  if (battle.won) return { words: m.wall_won({ value }), battle };
  if (review.account.outcome === 'broken') return { words: m.wall_broken(), battle };
  if (hours.size > 1) return { words: m.wall_split(), battle };
  const hasMajority = battle.orders.some(({ fate }) => fate === 'attacks');
  return { words: hasMajority ? m.wall_lucky() : m.wall_failed(), battle };
}
