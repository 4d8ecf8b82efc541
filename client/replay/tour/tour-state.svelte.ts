/**
 * The state of a guided tour. The tour starts at its heading, but its text appears above the diagram, so both are
 * visible.
 */
import type { Stop } from '../../../shared/replay/tour.ts';
import type { Playhead } from '../playhead.svelte.ts';
import { showThere } from '../show-event.ts';

export class TourState {
  stops = $state.raw<readonly Stop[]>([]);
  /** Null while no tour is on. */
  at = $state<number | null>(null);
  /** The tour has begun, and the focus has not yet moved to it. */
  fresh = false;
  readonly #head: Playhead;

  constructor(head: Playhead) {
    this.#head = head;
  }

  get stop(): Stop | null {
    return this.at === null ? null : (this.stops[this.at] ?? null);
  }

  go(stops: readonly Stop[], to: number): void {
    const next = stops[to];
    if (next === undefined) return;
    this.fresh ||= this.at === null;
    this.stops = stops;
    this.at = to;
    void showThere(this.#head, next.seq);
  }

  step(by: 1 | -1): void {
    this.go(this.stops, (this.at ?? 0) + by);
  }

  leave(): void {
    this.at = null;
  }
}
