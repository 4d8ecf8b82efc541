<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A letter, or what the player knows, beside the notebook. `tall` reserves room for tokens, so that stamps stay put. */
  let { tall = false, children }: { tall?: boolean; children: Snippet } = $props();
</script>

<div class:tall>{@render children()}</div>

<style>
  div {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 0.375rem;
    min-height: 5.5rem;
  }
  .tall {
    min-height: 9.5rem;
  }
</style>
