<script lang="ts">
  import type { Snippet } from 'svelte';
  import { keyOf } from '../../platform/browser/keyboard.ts';
  import { m } from '../../platform/i18n/generated/messages.js';

  /** The film on a player's own screen. It covers the page until it ends or is skipped. */
  let { onend, film }: { onend: () => void; film: Snippet<[skip: Snippet]> } = $props();

  let cover: HTMLElement;
  // The film has the focus, and not its button, so that a key meant for the desk doesn't skip it.
  $effect(() => cover.focus({ preventScroll: true }));

  /** A control behind the film must not have the focus unseen. */
  function reveal({ target }: FocusEvent): void {
    if (target instanceof Node && !cover.contains(target) && !target.contains(cover)) onend();
  }
</script>

<svelte:window onkeydown={(event: KeyboardEvent) => keyOf(event) === 'Escape' && onend()} onfocusin={reveal} />

{#snippet skip()}<button class="button plain" onclick={onend}>{m.puzzle_film_skip()}</button>{/snippet}

<div class="cover no-outline screen-only" tabindex="-1" bind:this={cover}>
  {@render film(skip)}
</div>

<style>
  .cover {
    position: fixed;
    z-index: 10;
    inset: 0;
    padding-inline: max(0px, 50% - 32rem);
    background: var(--valley-deep);
  }
</style>
