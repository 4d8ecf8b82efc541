<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import { formatGameTime } from '../../words/events.ts';
  import type { Playhead } from '../playhead.svelte.ts';
  import { showThere } from '../show-event.ts';

  /** A debrief usually begins at a notable moment in mid-game. This note says so until the replay moves. */
  interface Props {
    head: Playhead;
    /** The event at which the page began. */
    began: number;
    /** A follower stays with the class, and gets no button to go to the beginning. */
    follows?: boolean;
  }
  let { head, began, follows = false }: Props = $props();

  let moved = $state(false);
  $effect(() => {
    if (head.seq !== began) moved = true;
  });
</script>

{#if began > 0 && !moved}
  <p class="screen-only">
    {m.debrief_middle({ time: formatGameTime(head.moment) })}
    {#if !follows}
      <button class="bare-button" onclick={() => void showThere(head, 0)}>{m.debrief_beginning()}</button>
    {/if}
  </p>
{/if}

<style>
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s-2);
    line-height: 1.35;
  }
  button {
    min-height: var(--touch);
    padding: 0;
    color: var(--action);
    font-weight: 600;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
