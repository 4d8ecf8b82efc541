<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A letter, or what the player knows, beside the notebook. `tall` reserves room for tokens, so that stamps stay put. */
  let { tall = false, children }: { tall?: boolean; children: Snippet } = $props();
</script>

<div class={{ tall }}>{@render children()}</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: calc(0.375rem + 1.25 * var(--grow));
    min-height: calc(6rem + 2 * var(--grow));
  }
  /* This panel changes as letters arrive, so its size is contained to keep it from moving the letters at the gate. */
  div > :global(dl) {
    font-size: var(--text-1);
    contain: size;
  }
  /* Tokens only draft an answer, so they stay tappable while the desk ignores taps. A lost tap would make the answer a mistake. */
  .tall {
    position: relative;
    z-index: 1;
    min-height: calc(9.5rem + 5 * var(--grow));
  }
  /* Two tokens have to fit side by side. */
  @media (max-width: 36rem), (max-height: 500px) {
    .tall :global(:is(.stamp b, .words)) {
      font-size: var(--text-2);
    }
    .tall :global(.stamp) {
      padding-inline: 1px;
      word-break: keep-all;
    }
  }
</style>
