<script lang="ts">
  import type { Snippet } from 'svelte';

  let { children }: { children: Snippet } = $props();
</script>

<div class="ending">{@render children()}</div>

<style>
  .ending {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    gap: var(--s-4) var(--s-6);
    align-items: start;
  }
  .ending :global(.cause) {
    font-size: var(--text-3);
    line-height: 1.3;
  }
  @media screen and (min-width: 62rem) {
    .ending {
      grid-auto-flow: column;
    }
  }
</style>
