<script lang="ts">
  import type { Snippet } from 'svelte';

  /** `height`: the height of the notices. A table's sticky elements must stay below them. */
  let { height = $bindable(0), children }: { height?: number; children: Snippet } = $props();
</script>

<div class="screen-only sticky-top" role="status" bind:clientHeight={height}>{@render children()}</div>
