/** A player's letters in this browser: which are opened, and which is open now. Create it during component initialisation. */
import { untrack } from 'svelte';
import type { Letter } from '../../shared/game/message-log.ts';
import type { PlayerView } from '../../shared/game/view.ts';
import { browserMemory, newMemory } from '../browser/storage.ts';
import { FormDrafts } from '../letters/form-drafts.svelte.ts';
import type { Past, PlayerGame } from '../play/player-game.ts';
import { inboxOf } from './inbox.ts';

/** Names under which this state is stored with the drafts. */
const OPENED = 'opened';
const DESK = 'desk';

type Game<L extends Letter> = Pick<PlayerGame<PlayerView<L>>, 'header' | 'seat' | 'view'>;

/** The letters that open by themselves. */
interface Routine<L> {
  /** Whether this one opens as it arrives. */
  readonly opens: (letter: L) => boolean;
  /** These come to the desk one at a time. */
  readonly queue: () => readonly L[];
}

export class Correspondence<L extends Letter> {
  readonly drafts: FormDrafts;
  readonly #play: Game<L>;
  readonly #past: () => Past | null;
  readonly #routine: Routine<L>;
  /** Newest first. */
  readonly letters = $derived.by(() => inboxOf(this.#play.view, this.isOpened));
  /** Oldest first. */
  readonly sealed = $derived(
    this.letters
      .filter(({ opened }) => !opened)
      .map(({ letter }) => letter)
      .reverse(),
  );
  /** The letter that is open now. */
  readonly open = $derived.by(() => this.letters.find(({ letter }) => letter.id === this.#reading) ?? null);

  constructor(play: Game<L>, past: () => Past | null, routine: Routine<L>) {
    this.#play = play;
    this.#routine = routine;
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
    this.drafts.write(OPENED, { ...this.drafts.read(OPENED, {}), [id]: 'yes' });
    this.drafts.write(DESK, { reading: id });
  }

  putAside(): void {
    const { open } = this;
    if (open !== null) this.read(open.letter.id);
    this.drafts.drop(DESK);
  }

  get #reading(): string {
    const laid = this.drafts.read(DESK, { reading: '' }).reading;
    return laid === '' ? (this.#past()?.letter ?? this.#nextRequest) : laid;
  }

  /** The request that opens by itself now; empty if there is none. */
  get #nextRequest(): string {
    if (this.#play.view.ended) return '';
    const read = this.drafts.read(OPENED, {});
    return this.#routine.queue().find(({ id }) => !(id in read))?.id ?? '';
  }

  /** All letters count as opened after the game ends, and in a replay. */
  readonly isOpened = (id: string): boolean => {
    const { ended, received } = this.#play.view;
    if (ended || this.#past() !== null || id in this.drafts.read(OPENED, {})) return true;
    const letter = received.get(id)?.letter;
    return letter !== undefined && (this.#routine.opens(letter) || id === this.#reading);
  };
}
