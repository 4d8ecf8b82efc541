/**
 * A player's letters and notebook in this browser: opened letters, the current letter, and the notebook's history. The
 * component that creates this object keeps it up to date.
 */
import { untrack } from 'svelte';
import { unanswered } from '../../../shared/paxos/play/bots/general-bot.ts';
import { isRequest } from '../../../shared/paxos/letters.ts';
import { browserMemory, newMemory } from '../../browser/storage.ts';
import { FormDrafts } from '../../letters/form-drafts.svelte.ts';
import { notebookHistory } from '../boards/past-notebook-entries.ts';
import { YES } from './answer-sheet.ts';
import { inboxOf } from '../../table/inbox.ts';
import { roundsOf } from './rounds.ts';
import type { PlayerGame } from './player-game.ts';
import type { Past } from '../../play/player-game.ts';

/** Names under which this state is stored with the drafts. */
const OPENED = 'opened';
const DESK = 'desk';

export class Correspondence {
  readonly drafts: FormDrafts;
  readonly #play: PlayerGame;
  readonly #past: () => Past | null;
  /** Letters open by themselves: requests one at a time, and the others as they arrive. */
  readonly #opens: boolean;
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

  constructor(play: PlayerGame, past: () => Past | null, opens = false) {
    this.#play = play;
    this.#opens = opens;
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
    const { open } = this;
    if (this.#opens && open !== null) this.read(open.letter.id);
    this.drafts.drop(DESK);
  }

  get #reading(): string {
    const laid = this.drafts.read(DESK, { reading: '' }).reading;
    return laid === '' ? (this.#past()?.letter ?? this.#nextRequest) : laid;
  }

  /** The request that opens by itself now; empty if there is none. */
  get #nextRequest(): string {
    if (!this.#opens || this.#play.view.ended) return '';
    const read = this.drafts.read(OPENED, {});
    return unanswered(this.#play.view).find(({ id }) => !(id in read))?.id ?? '';
  }

  /** All letters count as opened after the game ends, and in a replay. */
  readonly isOpened = (id: string): boolean => {
    const { ended, received } = this.#play.view;
    if (ended || this.#past() !== null || id in this.drafts.read(OPENED, {})) return true;
    const letter = received.get(id)?.letter;
    return this.#opens && letter !== undefined && (!isRequest(letter) || id === this.#reading);
  };
}
