/** The programs that couldn't play what a room is set to, so that its host can be told. This is in no log. */
import { protocolIdOf } from '../../engine/game/protocol-id.ts';
import type { Member } from '../../engine/room/events.ts';
import type { RoomState } from '../../engine/room/state.ts';

export class TurnedAway {
  /** Programs that lost their seats, and haven't entered since. */
  readonly unseated = new Set<Member>();
  readonly #changed: () => void;
  /** Weak, because the connections come and go. */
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

  /** The client has come in after all. */
  delete(client: object): void {
    if (!this.#clients.delete(client)) return;
    this.#count -= 1;
    if (this.#count === 0) this.#changed();
  }

  /** A change of protocol is the host's answer. */
  follow(before: RoomState, after: RoomState): void {
    if (protocolIdOf(before.settings) !== protocolIdOf(after.settings))
      [this.#clients, this.#count] = [new WeakSet(), 0];
  }
}
