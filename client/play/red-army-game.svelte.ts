/** What the commander of the red army sees of the game. */
import type { RedEvent } from '../../shared/game/redact.ts';
import { followRedView, newRedView, type RedView } from './red-army-view.ts';

export class RedGame {
  readonly #march = newRedView();
  /** Makes reads reactive. The fold changes in place, so always read it through the getter and keep no reference. */
  #step = $state(0);

  get march(): RedView {
    return this.#step >= 0 ? this.#march : this.#march;
  }

  take(events: readonly RedEvent[]): void {
    for (const event of events) followRedView(this.#march, event);
    this.#step += 1;
  }
}
