/** Decides which letter lies open on a desk. Letters that call for an answer come to it one at a time, oldest first. */
import { SvelteSet } from 'svelte/reactivity';
import type { Letter } from '#shared/engine/game/message-log.ts';
import type { PlayerView, Received } from '#shared/engine/game/view.ts';
import type { ReplayedDesk } from '../../ui/board/player-game.ts';
import type { MoveDrafts } from './drafts.svelte.ts';

interface Source<L> {
  readonly view: () => PlayerView<L>;
  readonly past: () => ReplayedDesk | null | undefined;
  /** Remembers which letter the player has taken up. */
  readonly drafts: MoveDrafts;
  readonly isDue: (letter: L) => boolean;
  /** True while the desk shows something more urgent, so that a letter opens only if the player picks it. */
  readonly isTaken?: () => boolean;
  /** Whether the letter's stamps would replace others. If so, it waits until the player has moved. */
  readonly displaces: (letter: L) => boolean;
}

export class Inbox<L extends Letter> {
  readonly #source: Source<L>;
  /** Letters put aside. Not keyed by id, because a copy that arrives after a raid has burnt the original is new to the player. */
  readonly #aside = new SvelteSet<Received<L>>();

  #last: L | null = null;
  #moves = -1;

  readonly #due = $derived.by(() => {
    const { view, isDue } = this.#source;
    return [...view().received.values()].filter((one) => !one.answered && isDue(one.letter));
  });
  /** The letters that still need an answer, including those put aside. */
  readonly unanswered = $derived(this.#due.map(({ letter }) => letter));
  readonly #queue = $derived(this.#due.filter((one) => !this.#aside.has(one)).map(({ letter }) => letter));

  readonly open = $derived.by((): L | null => {
    const { view, past, drafts, isDue, isTaken, displaces } = this.#source;
    const moves = view().sent.length + this.#aside.size;
    const isUnderFinger = moves === this.#moves && !past();
    this.#moves = moves;
    const letter = view().received.get(drafts.get('letter') ?? past()?.letter ?? '')?.letter;
    if (letter !== undefined && isDue(letter)) return letter;
    if (view().ended) return null;
    if (isUnderFinger && this.#last !== null && this.#queue.includes(this.#last)) return this.#last;
    const [next] = this.#queue;
    return (this.#last =
      next === undefined || isTaken?.() === true || (isUnderFinger && displaces(next)) ? null : next);
  });

  readonly waiting = $derived.by(() => this.#queue.filter((letter) => letter !== this.open).length);

  constructor(source: Source<L>) {
    this.#source = source;
  }

  /** Returns the action that brings a letter to the desk, even an answered one. Undefined if it calls for no answer. */
  opener(letter: L): (() => void) | undefined {
    const { isDue, drafts } = this.#source;
    return isDue(letter) ? () => drafts.set({ letter: letter.id }) : undefined;
  }

  /** The letter leaves the desk, and comes back only if the player picks it. */
  putAside(id: string): void {
    const { view, drafts } = this.#source;
    const received = view().received.get(id);
    if (received !== undefined) this.#aside.add(received);
    if (drafts.get('letter') === id) drafts.set({ letter: undefined });
  }
}
