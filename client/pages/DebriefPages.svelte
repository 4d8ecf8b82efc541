<script lang="ts">
  import type { Snippet } from 'svelte';
  import { showNewScreen } from '../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import Notice from '../game/room/notices/Notice.svelte';
  import type { DebriefFollower } from '../platform/net/debrief-follow.svelte.ts';
  import Later from '../ui/parts/Later.svelte';

  /**
   * Shows the debrief while the user follows one, and the normal page otherwise. A debrief never interrupts a game.
   * During a game it is only offered. The hidden page keeps its state, including unfinished input.
   */
  interface Props {
    debrief: DebriefFollower;
    name: string;
    /** True if the user's room is playing a game. Null while that is unknown. */
    playing: boolean | null;
    offered: () => string;
    /** The notices that can't wait until the debrief is over. */
    urgent?: Snippet;
    /** Receives the offer, to show it among the other notices. */
    children: Snippet<[Snippet]>;
  }
  let { debrief, name, playing, offered, urgent, children }: Props = $props();

  let joined = $state(false);
  let announcement = $state.raw<(() => string) | null>(null);
  let wasRunning = false;

  const follows = $derived(joined && debrief.cursor !== null);

  $effect(() => {
    const isRunning = debrief.cursor !== null;
    if (playing === null || isRunning === wasRunning) return;
    wasRunning = isRunning;
    joined = isRunning && !playing;
    if (joined) announcement = m.debrief_began;
    else if (!isRunning) announcement = m.debrief_ended;
  });
  $effect(() => {
    if (playing === true) joined = false;
  });

  let before = false;
  $effect(() => {
    if (before === follows) return;
    before = follows;
    void showNewScreen();
  });

  function join(): void {
    joined = true;
    announcement = m.debrief_began;
  }

  function leave(): void {
    joined = false;
    announcement = m.debrief_left;
  }
</script>

{#snippet offer()}
  {#if debrief.cursor !== null && !follows && playing !== null}
    <Notice icon="eye">
      {offered()}
      {#snippet action()}<button class="button" onclick={join}>{m.debrief_follow()}</button>{/snippet}
    </Notice>
  {/if}
{/snippet}

<p class="hidden" role="status">{announcement?.() ?? ''}</p>
{#if follows}
  <div role="status">{@render urgent?.()}</div>
  {#key debrief.cursor?.session}
    <Later part={() => import('../replay/debrief/Followed.svelte')}>
      {#snippet children(Followed)}
        <Followed {debrief} {name} onsay={(words: () => string) => (announcement = words)} onleave={leave} />
      {/snippet}
    </Later>
  {/key}
{/if}
<div hidden={follows}>{@render children(offer)}</div>

<style>
  div:not([hidden]) {
    display: contents;
  }
</style>
