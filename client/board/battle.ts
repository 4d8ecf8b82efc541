import type { Seat } from '../../shared/game/seats.ts';

/** What one army did at dawn. */
export interface Order {
  readonly seat: Seat;
  readonly words: string;
  readonly fate: 'stays' | 'attacks' | 'repelled';
}

/** What the armies did at dawn. */
export interface Battle {
  readonly won: boolean;
  readonly orders: readonly Order[];
}
