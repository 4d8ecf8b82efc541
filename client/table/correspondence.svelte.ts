/**
 * A player's letters and notebook in this browser: opened letters, the current letter, and the notebook's history. The
 * component that creates this object keeps it up to date.
 */
import { untrack } from 'svelte';
import { browserMemory, newMemory } from '../browser/storage.ts';
import { FormDrafts } from '../letters/form-drafts.svelte.ts';
import { notebookHistory } from '../play/past-notebook-entries.ts';
import type { Past, PlayerGame } from '../play/player-game.svelte.ts';
import { YES } from './answer-sheet.ts';
import { inboxOf } from './inbox.ts';
import { roundsOf } from './rounds.ts';

/** Names under which this state is stored with the drafts. */
const OPENED = 'opened';
const DESK = 'desk';

export class Correspondence {
  readonly drafts: FormDrafts;
  readonly #play: PlayerGame;
  readonly #past: () => Past | null;
  /** Newest first. */
  readonly letters = $derived.by(() => inboxOf(this.#play.view, this.isOpened));
  /** Oldest first. */
  readonly sealed = $derived(
    this.letters
      .filter(({ opened }) => !opened)
      .map(({ letter }) => letter)
      .reverse(),
  );
  readonly rounds = $derived.by(() => roundsOf(this.#play.view, this.isOpened));
  readonly history = $derived.by(() => notebookHistory(this.#play.notebooks));
  /** The letter that is open now. */
  readonly open = $derived.by(() => this.letters.find(({ letter }) => letter.id === this.#reading) ?? null);

  constructor(play: PlayerGame, past: () => Past | null) {
    this.#play = play;
    this.#past = past;
    this.drafts = new FormDrafts(play.header.id, play.seat, past() === null ? browserMemory : newMemory());
    $effect(() => {
      const { ended } = play.view;
      const answered = this.letters.filter((entry) => entry.answered);
      untrack(() => {
        const { drafts } = this;
        // An answer sealed before a reload can reach the log without a request from this page.
        for (const { letter } of answered) drafts.drop(`answer ${letter.id}`);
        if (ended) drafts.clear();
      });
    });
  }

  read(id: string): void {
    this.drafts.write(OPENED, { ...this.drafts.read(OPENED, {}), [id]: YES });
    this.drafts.write(DESK, { reading: id });
  }

  putAside(): void {
    this.drafts.drop(DESK);
  }

  get #reading(): string {
    const laid = this.drafts.read(DESK, { reading: '' }).reading;
    return laid === '' ? (this.#past()?.letter ?? '') : laid;
  }

  /** All letters count as opened after the game ends, and in a replay. */
  readonly isOpened = (id: string): boolean =>
    this.#play.view.ended || this.#past() !== null || id in this.drafts.read(OPENED, {});
}
