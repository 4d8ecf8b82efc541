<script lang="ts">
  import type { DebriefFollow } from '../../net/debrief-follow.svelte.ts';
  import FollowReplay from './FollowReplay.svelte';
  import OpenDebrief from './OpenDebrief.svelte';

  /** A follower's debrief: fetches the game, then follows the presenter. */
  interface Props {
    debrief: DebriefFollow;
    name: string;
    onsay: (words: () => string) => void;
    onleave: () => void;
  }
  let { debrief, name, onsay, onleave }: Props = $props();
</script>

<OpenDebrief {debrief}>
  {#snippet children(session)}<FollowReplay {debrief} {session} {name} {onsay} {onleave} />{/snippet}
</OpenDebrief>
