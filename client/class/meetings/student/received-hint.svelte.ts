/** The instructor's latest hint, on a student's device. A desk or a puzzle shows it in place, and any other screen as a notice. */
import { untrack } from 'svelte';
import type { StudentView } from '#shared/wire/class-view.ts';
import { tabStorage } from '#client/platform/browser/storage.ts';
import type { SentHint } from '#client/ui/parts/sent-hint.ts';

/** Create it during component initialisation. */
export class ReceivedHint implements SentHint {
  readonly #view: () => StudentView;
  readonly #key: string;
  /** The last hint that the student has closed, or moved after. It survives a reload. */
  #heeded = $state(0);
  #shown = $state<number | null>(null);
  /** The class drops a hint when the next game begins, which may be a second after it was sent, so the page keeps its words. */
  #latest = $state.raw<{ readonly id: number; readonly note: string; readonly step: string } | null>(null);

  constructor(view: () => StudentView) {
    this.#view = view;
    this.#key = `hint/${untrack(view).code}`;
    this.#heeded = Number(tabStorage.recall(this.#key));
    $effect(() => {
      const { hint: id, hintNote: note, activity } = view();
      if (id !== undefined) this.#latest = note === undefined ? null : { id, note, step: activity.kind };
      else if (untrack(() => this.#latest?.step) !== activity.kind) this.#latest = null;
    });
  }

  get id(): number | null {
    const { hint = null } = this.#view();
    return hint === this.#heeded ? null : hint;
  }

  get note(): string {
    return this.#view().hintNote ?? '';
  }

  get noteOnly(): boolean {
    return this.#view().hintNoteOnly === true;
  }

  /** The words of a hint that no desk or puzzle has shown, until it is heeded or the step ends. */
  get notice(): string | null {
    const latest = this.#latest;
    return latest === null || latest.id === this.#shown || latest.id === this.#heeded ? null : latest.note;
  }

  readonly markShown = (): void => {
    this.#shown = this.id;
  };

  readonly heed = (): void => {
    this.#heeded = this.#view().hint ?? this.#latest?.id ?? this.#heeded;
    tabStorage.remember(this.#key, String(this.#heeded));
  };
}
