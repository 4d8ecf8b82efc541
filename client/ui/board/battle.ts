import type { Seat } from '../../../shared/engine/game/seats.ts';

export interface ArmyAtDawn {
  readonly seat: Seat;
  /** The player who gave the order, if that is known. */
  readonly by?: Seat | undefined;
  readonly words: string;
  /** When it attacked. Left out by an army that stays, and in a protocol that chooses no time. */
  readonly hour?: string;
  readonly fate: 'stays' | 'attacks' | 'repelled';
}

export interface DawnBattle {
  readonly won: boolean;
  readonly orders: readonly ArmyAtDawn[];
}

/** The attacks, with those of one hour together, the earliest first. */
export function attackWaves({ orders }: Pick<DawnBattle, 'orders'>): readonly (readonly ArmyAtDawn[])[] {
  const attacks = orders.filter(({ fate }) => fate !== 'stays');
  const hours = [...new Set(attacks.map(({ hour = '' }) => hour))].sort();
  return hours.map((one) => attacks.filter(({ hour = '' }) => hour === one));
}
