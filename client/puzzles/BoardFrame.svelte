<script lang="ts" generics="Move extends object">
  import { tick, type Snippet } from 'svelte';
  import type { Offer } from './kit.ts';

  /** The three rows of a board. Each gets the function that says which moves it may offer. */
  interface Props {
    legal: readonly Move[];
    moveId: (move: Move) => string;
    onmove: ((move: Move) => void) | undefined;
    hinted: Move | undefined;
    /** The pressed control usually disappears. The focus then goes to a move whose id starts with one of these, or to any. */
    focusAfter: (move: Move) => readonly string[];
    generals: Snippet<[Offer<Move>]>;
    valley: Snippet<[Offer<Move>]>;
    officers: Snippet<[Offer<Move>]>;
  }
  let { legal, moveId, onmove, hinted, focusAfter, generals, valley, officers }: Props = $props();

  let board = $state<HTMLElement>();
  const ids = $derived(new Set(legal.map(moveId)));

  const offer: Offer<Move> = (move) => {
    const id = moveId(move);
    if (!ids.has(id)) return null;
    return { id, isHinted: hinted !== undefined && moveId(hinted) === id, press: onmove && (() => void press(move)) };
  };

  async function press(move: Move): Promise<void> {
    onmove?.(move);
    await tick();
    if (document.activeElement !== document.body) return;
    [...focusAfter(move).map((start) => `button[data-move^="${start}"]`), 'button[data-move]']
      .map((selector) => board?.querySelector<HTMLElement>(selector))
      .find(Boolean)
      ?.focus({ preventScroll: true });
  }
</script>

<div class="board" bind:this={board}>
  <ul class="camps">{@render generals(offer)}</ul>
  {@render valley(offer)}
  <ul class="camps">{@render officers(offer)}</ul>
</div>

<style>
  .board,
  .board :global(:lang(zh)) {
    line-height: 1.35;
  }
  .board {
    display: grid;
    grid-template: auto 1fr auto / minmax(0, 1fr);
    font-size: var(--board-size);
  }
  .camps {
    position: relative;
    z-index: 1;
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
  }
</style>
