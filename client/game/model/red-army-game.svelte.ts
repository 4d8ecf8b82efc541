import type { RedEvent } from '#shared/engine/game/redact.ts';
import { ReactiveBox } from './in-place.svelte.ts';
import { applyRedEvent, newRedView, type RedView } from './red-army-view.ts';

export class RedArmyGame {
  readonly #march = new ReactiveBox(newRedView());

  get march(): RedView {
    return this.#march.current;
  }

  take(events: readonly RedEvent[]): void {
    this.#march.update((march) => events.forEach((event) => applyRedEvent(march, event)));
  }
}
