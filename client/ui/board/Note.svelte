<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A few words that lie over the valley. `warning` is for a broken rule or the red army. */
  let { tone = 'plain', children }: { tone?: 'plain' | 'warning'; children: Snippet } = $props();
</script>

<div class={['note', tone]}>{@render children()}</div>

<style>
  .note {
    padding: var(--s-1) var(--s-3);
    border-radius: var(--r-control);
    background: var(--valley-deep);
    box-shadow: 0 0 0 1px var(--valley-line);
    color: var(--on-valley);
    line-height: 1.3;
  }
  .warning {
    border-left: 4px solid var(--violation);
    background: var(--violation-soft);
    box-shadow: none;
    color: var(--ink);
  }
</style>
