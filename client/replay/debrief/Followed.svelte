<script lang="ts">
  import type { DebriefFollower } from '../../platform/net/debrief-follow.svelte.ts';
  import FollowReplay from './FollowReplay.svelte';
  import OpenDebrief from './OpenDebrief.svelte';
  import { untrack } from 'svelte';
  import { m } from '#messages';
  import DebriefBar from './DebriefBar.svelte';
  import { withFortName } from '../viewer/forts.ts';

  interface Props {
    debrief: DebriefFollower;
    name: string;
    onsay: (words: () => string) => void;
    onleave: () => void;
  }
  let { debrief, name, onsay, onleave }: Props = $props();

  /** A viewer always counts as following on a night's overview, which has no playhead to move. */
  function follow(): () => void {
    untrack(() => debrief.follow('follows'));
    return () => debrief.follow('away');
  }
</script>

<OpenDebrief {debrief}>
  {#snippet above()}
    <DebriefBar icon="eye" words={m.debrief_following()}>
      {#snippet acts()}<button class="button" onclick={onleave}>{m.debrief_leave()}</button>{/snippet}
    </DebriefBar>
    <h1 class="hidden" {@attach follow}>{m.replay_page({ name })}</h1>
  {/snippet}
  {#snippet children(session)}
    <FollowReplay {debrief} {session} name={withFortName(name, session)} {onsay} {onleave} />
  {/snippet}
</OpenDebrief>
