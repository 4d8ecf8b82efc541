/** The space-time diagram of the game that is shown, updated incrementally as its events arrive. */
import { drawEvent, newSpaceTime, type SpaceTime } from '#shared/engine/diagram/space-time.ts';
import type { Setting } from '#shared/engine/game/header.ts';
import type { JudgedEvent } from '#shared/engine/game/verdict.ts';
import { diagramPartOf, type DiagramProtocol } from './diagram-part.ts';

export class LiveDiagram {
  readonly #protocol: DiagramProtocol;
  #session: string | null = null;
  #state: SpaceTime | null = null;
  #drawn = 0;

  constructor(protocol: DiagramProtocol) {
    this.#protocol = protocol;
  }

  /** Folds the new events of an append-only list. A different session resets the state. */
  upTo(session: string, setting: Setting, seen: readonly JudgedEvent[]): SpaceTime {
    if (session !== this.#session || setting.armies !== this.#state?.armies || seen.length < this.#drawn) {
      this.#session = session;
      this.#state = newSpaceTime(this.#protocol.outline, diagramPartOf(this.#protocol).notation, setting);
      this.#drawn = 0;
    }
    for (; this.#drawn < seen.length; this.#drawn += 1) {
      const next = seen[this.#drawn];
      if (next !== undefined) drawEvent(this.#state, next);
    }
    return this.#state;
  }
}
