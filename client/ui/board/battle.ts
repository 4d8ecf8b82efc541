import type { Seat } from '#shared/engine/game/seats.ts';

export interface ArmyAtDawn {
  readonly seat: Seat;
  /** The player who gave the order, if that is known. */
  readonly by?: Seat | undefined;
  readonly words: string;
  /** The time over its flag, which is when it attacks. Left out in a protocol that chooses no time, and at dawn by an army that stays. */
  readonly hour?: string;
  readonly fate: 'stays' | 'attacks' | 'repelled';
}

export interface DawnBattle {
  /** The armies did all that was asked of them, so the sun rises. Taking the camp isn't enough. */
  readonly won: boolean;
  readonly orders: readonly ArmyAtDawn[];
}

/** Whether enough armies attack together to take the red camp, whatever becomes of the others. */
export const takesCamp = ({ orders }: Pick<DawnBattle, 'orders'>): boolean =>
  orders.some(({ fate }) => fate === 'attacks');

/** The attacks, with those of one hour together, the earliest first. */
export function attackWaves({ orders }: Pick<DawnBattle, 'orders'>): readonly (readonly ArmyAtDawn[])[] {
  const attacks = orders.filter(({ fate }) => fate !== 'stays');
  const hours = [...new Set(attacks.map(({ hour = '' }) => hour))].sort();
  return hours.map((one) => attacks.filter(({ hour = '' }) => hour === one));
}
