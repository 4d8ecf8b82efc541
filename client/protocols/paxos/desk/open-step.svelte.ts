/** Which of an officer's steps is open. Only the player's own taps lay the stamps out afresh, and never a letter. */
import { held } from '../../../game/seat/places.svelte.ts';
import type { OfficerStep } from './steps.ts';

interface Choice {
  readonly start: object;
  readonly step: OfficerStep;
  /** The step that the desk was following at the time. */
  readonly lead: OfficerStep | null;
  readonly count: number;
}

export class OpenStep {
  readonly step: OfficerStep;
  /** The step that was open after the player's last tap. */
  readonly laidOut: OfficerStep;
  /** The open step is the one that `lead` names, and the player didn't pick it. */
  readonly isFollowing: boolean;
  /** Changes whenever the stamps may be laid out afresh. */
  readonly layout: string;
  readonly #start: { readonly value: { readonly step: OfficerStep } };
  readonly #lead: () => OfficerStep | null;
  #chosen = $state.raw<Choice | null>(null);

  /**
   * `moment` changes with the player's moves, and the desk then opens at `next`. In between, it follows each new step
   * that `lead` names. The layout stays, so the old stamps leave empty places.
   */
  constructor(moment: () => string, next: () => OfficerStep, lead: () => OfficerStep | null = () => null) {
    this.#start = held(moment, () => ({ step: next() }));
    this.#lead = lead;
    const chosen = $derived.by(() => (this.#chosen?.start === this.#start.value ? this.#chosen : null));
    const followed = $derived(chosen?.lead === lead() ? null : lead());
    this.laidOut = $derived((chosen ?? this.#start.value).step);
    this.isFollowing = $derived(followed !== null);
    this.step = $derived(followed ?? this.laidOut);
    this.layout = $derived(`${moment()} ${this.#chosen?.count ?? 0}`);
  }

  readonly open = (step: OfficerStep): void => {
    this.#chosen = { start: this.#start.value, step, lead: this.#lead(), count: (this.#chosen?.count ?? 0) + 1 };
  };
}
