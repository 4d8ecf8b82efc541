/** Plays the ending of a puzzle's game: dawn comes, and the armies charge, one wave for each hour. */
import { prefersReducedMotion } from 'svelte/motion';
import { armyOf, proposerOf } from '#shared/engine/game/seats.ts';
import { attackWaves, type DawnBattle } from '../../ui/board/battle.ts';
import type { PuzzleEnding, BoardPosition } from './board-position.ts';

// Milliseconds. The night lasts long enough for the last letter to arrive.
const NIGHT = 700;
const CHARGE = 950;
const CLASH = 650;

/** Moves each army that follows its officer to that officer's camp, from where it then charges. */
export function withArmiesAtOfficers(ending: PuzzleEnding, { officersOrder, near }: BoardPosition): PuzzleEnding {
  if (officersOrder !== true) return ending;
  const orders = ending.orders.map((order) => {
    const seat = order.by ?? proposerOf(armyOf(order.seat));
    return near.includes(seat) ? { ...order, seat } : order;
  });
  return { ...ending, orders };
}

/** The state of the dawn animation. Create it during component initialisation. Reduced motion shows only the last frame. */
export class DawnAnimation {
  /** Undefined while it is still night. */
  readonly ending: PuzzleEnding | undefined;
  readonly waves: readonly (DawnBattle & { readonly hour: string; readonly charging: boolean })[];
  readonly isOver: boolean;

  constructor(current: () => PuzzleEnding | undefined) {
    /** Step 0 is the night. Each wave then takes two steps, its charge and its clash. */
    let reached = $state(0);
    const { won = false, orders = [] } = $derived(current() ?? ({} as Partial<PuzzleEnding>));
    const waves = $derived(attackWaves({ orders }));
    const last = $derived(current() === undefined ? 0 : 2 * waves.length + 1);
    const step = $derived(prefersReducedMotion.current ? last : Math.min(last, reached));

    this.ending = $derived(step === 0 ? undefined : current());
    this.isOver = $derived(step > 0 && step === last);
    this.waves = $derived(
      waves.slice(0, Math.ceil(step / 2)).map((wave, index) => ({
        won,
        hour: wave[0]?.hour ?? '',
        orders: wave,
        charging: step === 2 * index + 1,
      })),
    );

    $effect(() => {
      if (last === 0) reached = 0;
      if (step === last) return undefined;
      const timer = setTimeout(() => (reached += 1), step === 0 ? NIGHT : step % 2 === 1 ? CHARGE : CLASH);
      return () => clearTimeout(timer);
    });
  }

  get sky(): 'sunrise' | 'overcast' | undefined {
    if (this.ending === undefined) return undefined;
    return this.ending.won && !this.waves.some(({ charging }) => charging) ? 'sunrise' : 'overcast';
  }
}
