/**
 * A fold that can be read at any event of its log, in any order. Forwards it continues from where it is; backwards it
 * starts from the nearest checkpoint. So a step costs the same everywhere in the log.
 */
export interface FoldDefinition<State, Event> {
  readonly start: () => State;
  /** Applies one event to the state, in place. */
  readonly step: (state: State, event: Event) => void;
  readonly copy: (state: State) => State;
}

const EVERY = 128;

export class CheckpointedFold<State, Event> {
  readonly #events: readonly Event[];
  readonly #folding: FoldDefinition<State, Event>;
  /** Checkpoints after 0, EVERY, 2 × EVERY … events, up to the furthest event read so far. */
  readonly #copies: State[];
  #state: State;
  #count = 0;

  constructor(events: readonly Event[], folding: FoldDefinition<State, Event>) {
    this.#events = events;
    this.#folding = folding;
    this.#state = folding.start();
    this.#copies = [folding.copy(this.#state)];
  }

  /** The state after `count` events. This object owns the state, which is valid only until the next call. */
  after(count: number): State {
    const { step, copy, start } = this.#folding;
    const goal = Math.min(Math.max(0, count), this.#events.length);
    const nearest = Math.min(Math.floor(goal / EVERY), this.#copies.length - 1);
    if (goal < this.#count || nearest * EVERY > this.#count) {
      const kept = this.#copies[nearest];
      this.#state = kept === undefined ? start() : copy(kept);
      this.#count = nearest * EVERY;
    }
    while (this.#count < goal) {
      const event = this.#events[this.#count];
      if (event !== undefined) step(this.#state, event);
      this.#count += 1;
      if (this.#count === this.#copies.length * EVERY) this.#copies.push(copy(this.#state));
    }
    return this.#state;
  }
}
