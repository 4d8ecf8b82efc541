<script lang="ts">
  import type { Snippet } from 'svelte';
  import DebriefPages from '#client/pages/DebriefPages.svelte';
  import type { DebriefFollower } from '#client/platform/net/debrief-follow.svelte.ts';

  /** A debrief, and under it the offer and a field to write into. */
  interface Props {
    debrief: DebriefFollower;
    name: string;
    playing: boolean | null;
    offered: () => string;
  }
  let props: Props = $props();
</script>

<DebriefPages {...props}>
  {#snippet children(offer: Snippet)}
    {@render offer()}<label>half written <input /></label>
  {/snippet}
</DebriefPages>
