<script lang="ts">
  import type { Snippet } from 'svelte';

  let { children }: { children: Snippet } = $props();
</script>

<div class="note">{@render children()}</div>

<style>
  .note {
    padding: var(--s-1) var(--s-3);
    border-radius: var(--r-control);
    background: var(--valley-deep);
    box-shadow: 0 0 0 1px var(--valley-line);
    color: var(--on-valley);
    line-height: 1.3;
  }
</style>
