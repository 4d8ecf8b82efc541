import type { Seat } from '#shared/engine/game/seats.ts';
import type { Winner } from '#shared/engine/game/verdict.ts';

export interface ArmyAtDawn {
  readonly seat: Seat;
  /** The player who gave the order, if that is known. */
  readonly by?: Seat | undefined;
  readonly words: string;
  /** The time over its flag, which is when it attacks. Left out in a protocol that chooses no time, and at dawn by an army that stays. */
  readonly hour?: string;
  /** `attacks`: with a majority. `repelled`: without one, and so the army is lost. */
  readonly fate: 'stays' | 'attacks' | 'repelled';
}

export interface DawnBattle {
  /** The armies did all that was asked of them, and only then does the sun rise and the red camp fall. */
  readonly won: boolean;
  readonly orders: readonly ArmyAtDawn[];
}

/** How a game ended, whether or not its armies fought. One that stays in camp may have the hour that it knows. */
export interface BattleEnd {
  readonly winner: Winner;
  readonly armies: readonly Pick<ArmyAtDawn, 'seat' | 'hour' | 'fate'>[];
}

/** The attacks, with those of one hour together, the earliest first. */
export function attackWaves({ orders }: Pick<DawnBattle, 'orders'>): readonly (readonly ArmyAtDawn[])[] {
  const attacks = orders.filter(({ fate }) => fate !== 'stays');
  const hours = [...new Set(attacks.map(({ hour = '' }) => hour))].sort();
  return hours.map((one) => attacks.filter(({ hour = '' }) => hour === one));
}
