import { armyOf } from '#shared/engine/game/seats.ts';
import type { FortStatus } from '#shared/protocols/paxos/judge/battle.ts';
import { fortOwner, type MarchSetup } from '#shared/protocols/paxos/march/header.ts';
import { runOf, type MarchReferee } from '#shared/protocols/paxos/march/referee.ts';
import { firstOpenFort, type MarchView, type FortView } from '#shared/protocols/paxos/march/view.ts';
import { m } from '#messages';
import type { IconName } from '#client/ui/parts/drawings.ts';
import { fortName } from '../words/forts.ts';

/** One of the army's soldiers, standing at the origin. */
export const SOLDIER_PATH =
  'M0 -14a2 2 0 1 0 .1 0zM-2 -9.5h4.5V-17l.4 -1.5l.4 1.5V-3h-.8v-5h-.7v3L2.8 0H1L0 -3.5L-1.5 0h-1.8L-2 -5z';

export interface FortTile {
  readonly name: string;
  /** A word or a time under the name. On a `ready` fort, a number is also the count on its envelope. */
  readonly note: string;
  /** A sign beside the fort, in the envelope's place. */
  readonly icon?: IconName | undefined;
  /** The rest of what a screen reader hears. */
  readonly label: string;
  /** `ready` asks for the player's attention. `chosen` and `lost` are global facts, and never on a player's screen. */
  readonly look: 'standing' | 'ready' | 'fallen' | 'chosen' | 'lost';
  /** The army whose emblem is on the fort, or 0. */
  readonly army: number;
  /** A few words that somebody has said about it. */
  readonly speech?: string | undefined;
  /** A star stands on the road just after it. */
  readonly star?: 'goal' | 'won' | undefined;
}

/** Puts a star after each fort that is one of the night's goals. The army has won those among its first `run` forts. */
export function withStars(tiles: readonly FortTile[], goals: readonly number[], run: number): readonly FortTile[] {
  return tiles.map((tile, i) => (goals.includes(i + 1) ? { ...tile, star: i < run ? 'won' : 'goal' } : tile));
}

/** How many forts the army has passed, as far as this player has heard. */
export const fortsPassed = (view: MarchView): number => (firstOpenFort(view)?.fort ?? view.pages.length + 1) - 1;

/** A fort whose order a player has heard of. `who` names the officer who gave it. */
export function fallenTile(name: string, { by, value }: NonNullable<FortView['order']>, who: string): FortTile {
  return { name, note: value, label: m.march_tile_fallen({ who, value }), look: 'fallen', army: armyOf(by) };
}

const LOOKS = { taken: 'fallen', split: 'lost', routed: 'lost', chosen: 'chosen', open: 'standing' } as const;

/** A fort as it really stands. That is a global fact, so it is never on a player's screen during a night. */
export function tileOf(name: string, status: FortStatus, army = 0): FortTile {
  const label = {
    taken: m.fort_taken,
    split: m.fort_split,
    routed: m.fort_routed,
    chosen: m.fort_chosen,
    open: m.fort_open,
  }[status]();
  return { name, note: label, label, look: LOOKS[status], army };
}

/** For each fort, the first army that was ordered to attack it, or 0. An officer's own army hears the order first. */
export const attackersIn = ({ forts }: MarchReferee): readonly number[] =>
  forts.map(({ referee }) => [...referee.orders.keys()][0] ?? 0);

/** The road for those who may see everything. A ruin flies its taker's banner, and any other fort has its owner's crest. */
export function watchedTiles(
  table: MarchSetup,
  statuses: readonly FortStatus[],
  attackers: readonly number[],
): readonly FortTile[] {
  const tiles = statuses.map((status, i): FortTile => {
    const owner = fortOwner(table, i + 1);
    const army = status === 'taken' ? attackers[i] : owner === null ? 0 : armyOf(owner);
    return { ...tileOf(fortName(table.march, i + 1), status, army), icon: status === 'split' ? 'warn' : undefined };
  });
  return withStars(tiles, table.march.goals, runOf(statuses));
}
