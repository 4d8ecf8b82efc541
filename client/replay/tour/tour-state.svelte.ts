/**
 * The state of a guided tour. The tour starts at its heading, but its text appears above the diagram, so both are
 * visible.
 */
import type { Playhead } from '../playhead.svelte.ts';
import type { Stop } from '../replay-part.ts';
import { showThere } from '../show-event.ts';

export class TourState {
  stops = $state.raw<readonly Stop[]>([]);
  /** Null while no tour is on. */
  at = $state<number | null>(null);
  /** The tour has begun, and the focus has not yet moved to it. */
  fresh = false;
  readonly #head: Playhead;
  #isDue: boolean;

  /** `atOnce`: the tour starts as soon as its stops are known. */
  constructor(head: Playhead, atOnce = false) {
    this.#head = head;
    this.#isDue = atOnce;
  }

  /** Starts a tour that was asked for before its stops were known. After a reload, it resumes at the playhead. */
  offer(stops: readonly Stop[]): void {
    if (!this.#isDue) return;
    this.#isDue = false;
    const at = stops.findIndex(({ seq }) => seq >= this.#head.seq);
    this.go(stops, Math.max(0, at));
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
