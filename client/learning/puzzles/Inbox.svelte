<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { Letter, Posted } from './scene.ts';

  /** The letters at a camp's gate, two abreast. Those that don't fit are folded away, the idle ones first. */
  interface Props {
    /** The camp's name. */
    name: string;
    letters: readonly Posted[];
    rows: number;
    turn: number;
    hinted: string | undefined;
    envelope: Snippet<[Letter, Seat]>;
  }
  let { name, letters, rows, turn, hinted, envelope }: Props = $props();

  /** Unfolded, the letters cover the valley until the next move or hint. */
  let isOpen = $derived.by(() => {
    void [turn, hinted];
    return false;
  });
  const overflows = $derived(letters.length > 2 * rows);
  const rank = ({ id, isIdle }: Posted): number => (id === hinted ? -1 : Number(isIdle));
  const folded = $derived(
    overflows && !isOpen ? letters.toSorted((a, b) => rank(a) - rank(b)).slice(2 * rows - 1) : [],
  );
</script>

<div class="inbox" class:open={isOpen} class:tray={letters.length > 0}>
  {#if isOpen}<p>{m.puzzle_letters_to({ name })}</p>{/if}
  {#each letters.filter((letter) => !folded.includes(letter)) as letter (letter.id)}
    <div class:idle={rank(letter) > 0}>{@render envelope(letter, letter.from)}</div>
  {/each}
  {#if overflows}
    <button aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
      {isOpen ? m.puzzle_letters_fold() : m.puzzle_letters_more({ count: folded.length })}
    </button>
  {/if}
</div>

<style>
  .inbox {
    display: flex;
    flex-wrap: wrap;
    place-content: start center;
    gap: 2px;
    font-size: var(--size);
  }
  /* Shows where one camp's letters end and the next one's begin. */
  .tray {
    margin-inline: 4px;
    border-radius: var(--r-paper);
    background: var(--valley-line);
    box-shadow: 0 0 0 2px var(--valley-line);
  }
  .inbox > * {
    width: calc(50% - 1px);
  }
  .open {
    position: absolute;
    z-index: 2;
    inset: 0;
    margin: 0;
    padding: var(--s-2);
    overflow-y: auto;
    background: var(--valley-deep);
    pointer-events: auto;
  }
  .open > * {
    width: 5em;
  }
  .open > p {
    width: 100%;
    color: var(--on-valley);
    text-align: center;
  }
  .inbox div :global(.envelope small) {
    font-weight: 400;
    line-height: 1.1;
    letter-spacing: -0.04em;
  }
  .inbox div :global(.envelope) {
    --text-1: calc(0.88 * var(--size));
    --text-2: calc(0.95 * var(--size));
    --s-2: 0px;
    --from-x: 0px;
    --from-y: 2em;
    width: auto;
    white-space: pre;
  }
  .inbox div :global(.envelope > .badge) {
    top: -0.35em;
    width: 1em;
    height: 1em;
  }
  .inbox .idle :global(.envelope) {
    --slip: var(--valley-deep);
    --ink: var(--on-valley-2);
    --edge: var(--valley-line);
    --lift-1: none;
  }
  .inbox :global(.hinted) {
    z-index: 1;
  }
  button {
    min-height: var(--touch);
    padding: 0;
    border: 1px dashed var(--on-valley-2);
    border-radius: var(--r-paper);
    background: var(--valley-deep);
    color: var(--on-valley);
    font-size: inherit;
    cursor: pointer;
  }
</style>
