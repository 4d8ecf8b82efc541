/** Tracks, in memory only, the programs that can't play the room's protocol, so that the host can be told. */
import { protocolIdOf } from '../../engine/game/protocol-id.ts';
import type { RoomState } from '../../engine/room/state.ts';

export class RefusedPrograms {
  readonly #changed: () => void;
  /** A weak set, so that closed connections can be garbage-collected. */
  #clients = new WeakSet<object>();
  #count = 0;

  constructor(changed: () => void) {
    this.#changed = changed;
  }

  get any(): boolean {
    return this.#count > 0;
  }

  add(client: object): void {
    if (this.#clients.has(client)) return;
    this.#clients.add(client);
    this.#count += 1;
    if (this.#count === 1) this.#changed();
  }

  delete(client: object): void {
    if (!this.#clients.delete(client)) return;
    this.#count -= 1;
    if (this.#count === 0) this.#changed();
  }

  follow(before: RoomState, after: RoomState): void {
    if (protocolIdOf(before.settings) !== protocolIdOf(after.settings)) {
      this.#clients = new WeakSet();
      this.#count = 0;
    }
  }
}
