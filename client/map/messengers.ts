/** The progress of each messenger on the map of the valley. */
import { progressOf, type MessengerProgress } from '../../shared/diagram/messenger-progress.ts';
import type { Seat } from '../../shared/game/seats.ts';

export interface Way {
  readonly key: string;
  readonly from: Seat;
  readonly to: Seat;
  /** From 0 to 1. */
  readonly progress: number;
  readonly held?: boolean;
}

/** `now` is game time. */
export function waysOf(walkers: readonly MessengerProgress[], now: number): readonly Way[] {
  return walkers.map((walker) => {
    const { letter, messenger } = walker;
    const { from, to } = letter;
    return { key: `${letter.id} ${messenger.copy}`, from, to, progress: progressOf(walker, now) };
  });
}
