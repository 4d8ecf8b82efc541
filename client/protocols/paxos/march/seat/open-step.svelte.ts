/** Which of an officer's steps is open at a fort. Only the player's own taps change it, never an arriving letter. */
import { heldUntilChange } from '#client/game/seat/stable-slots.svelte.ts';

export type OfficerStep = 'ask' | 'propose' | 'attack';

export class OpenOfficerStep {
  readonly step: OfficerStep;
  /** Changes whenever the stamps may be laid out afresh. */
  readonly layout: string;
  readonly #start: { readonly value: { readonly step: OfficerStep } };
  #chosen = $state.raw<{ readonly start: object; readonly step: OfficerStep; readonly count: number } | null>(null);

  /** `moment` changes with each of the player's moves, which resets the open step to `next()`. */
  constructor(moment: () => string, next: () => OfficerStep) {
    this.#start = heldUntilChange(moment, () => ({ step: next() }));
    this.step = $derived((this.#chosen?.start === this.#start.value ? this.#chosen : this.#start.value).step);
    this.layout = $derived(`${moment()} ${this.#chosen?.count ?? 0}`);
  }

  readonly open = (step: OfficerStep): void => {
    this.#chosen = { start: this.#start.value, step, count: (this.#chosen?.count ?? 0) + 1 };
  };
}
