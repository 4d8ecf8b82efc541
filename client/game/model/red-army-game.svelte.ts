import type { RedEvent } from '../../../shared/engine/game/redact.ts';
import { InPlace } from './in-place.svelte.ts';
import { followRedView, newRedView, type RedView } from './red-army-view.ts';

export class RedGame {
  readonly #march = new InPlace(newRedView());

  get march(): RedView {
    return this.#march.current;
  }

  take(events: readonly RedEvent[]): void {
    this.#march.update((march) => events.forEach((event) => followRedView(march, event)));
  }
}
