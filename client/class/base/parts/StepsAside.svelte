<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Hides a dialog while another has taken its place. It stays open, so it keeps its scroll position and gets the focus back. */
  let { when, children }: { when: boolean; children: Snippet } = $props();
</script>

<div class={{ when }}>{@render children()}</div>

<style>
  div {
    display: contents;
  }
  .when > :global(dialog),
  .when > :global(dialog::backdrop) {
    opacity: 0;
  }
</style>
