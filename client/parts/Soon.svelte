<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { inOwnFrame } from '../browser/frame-queue.ts';

  /** Made a moment after what is looked at first: a slow phone answers in between. `now`: it is in sight. */
  let { now = false, children }: { now?: boolean; children: Snippet } = $props();

  let due = $state(false);
  onMount(() => inOwnFrame(() => (due = true)));
</script>

{#if now || due}{@render children()}{/if}
