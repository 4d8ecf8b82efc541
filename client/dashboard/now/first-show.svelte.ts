/**
 * At the look-back step, the game most worth showing is presented automatically. An instructor may have several pages
 * open. The page where *Next* was pressed presents it. Another page does so only if no page has.
 */
import type { PlanView } from '../../../shared/compat/views.ts';

/** The longest time between a press and the resulting step change, as this page sees them. */
const TOGETHER_MS = 5000;
const OTHERS_MS = 2000;

export class FirstShow {
  due = $state(false);
  #at: number | null = null;
  #came = -Infinity;
  #pressed = -Infinity;
  readonly #others = OTHERS_MS * (1 + Math.random());

  /** *Next* was pressed on this page. */
  press(): void {
    this.#pressed = performance.now();
  }

  /** Returns true if the class moved to another step while this page was open. */
  follow({ steps, at }: PlanView): boolean {
    const hasMoved = this.#at !== null && this.#at !== at;
    this.#at = at;
    if (!hasMoved) return false;
    this.#came = performance.now();
    this.due = steps[at]?.kind === 'look-back';
    return true;
  }

  /** How long this page waits for another page to present first, in milliseconds. */
  get wait(): number {
    return Math.abs(this.#pressed - this.#came) < TOGETHER_MS ? 0 : this.#others;
  }
}
