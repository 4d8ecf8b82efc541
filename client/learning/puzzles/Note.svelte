<script lang="ts">
  import type { Snippet } from 'svelte';

  let { tone = 'plain', children }: { tone?: 'plain' | 'good' | 'bad'; children: Snippet } = $props();
</script>

<p class={tone}>{@render children()}</p>

<style>
  p {
    padding: var(--s-1) var(--s-2) var(--s-1) var(--s-3);
    background: var(--sunk);
    box-shadow: inset 4px 0 var(--line);
  }
  .good {
    background: var(--army-3-soft);
    box-shadow: inset 4px 0 var(--army-3);
  }
  .bad {
    background: var(--violation-soft);
    box-shadow: inset 4px 0 var(--violation);
  }
</style>
