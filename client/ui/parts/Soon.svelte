<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { queueForFrame } from '../../platform/browser/frame-queue.ts';

  /** Renders its content in a later frame, so a slow phone stays responsive. `now`: it is in view, render at once. */
  let { now = false, children }: { now?: boolean; children: Snippet } = $props();

  let due = $state(false);
  onMount(() => queueForFrame(() => (due = true)));
</script>

{#if now || due}{@render children()}{/if}
