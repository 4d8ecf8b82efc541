<script lang="ts">
  import type { DebriefFollow } from '../../net/debrief-follow.svelte.ts';
  import OpenDebrief from '../../replay/debrief/OpenDebrief.svelte';
  import WallReplay from './WallReplay.svelte';

  /** The game that is presented in the class's debrief. */
  let { line, name }: { line: DebriefFollow; name: string } = $props();
</script>

<OpenDebrief {line}>
  {#snippet children(session)}<WallReplay {line} {session} {name} />{/snippet}
</OpenDebrief>
