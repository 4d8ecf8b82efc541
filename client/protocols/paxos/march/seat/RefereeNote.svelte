<script lang="ts">
  import { held } from '../../../../game/seat/places.svelte.ts';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import Note from '../../../../ui/board/Note.svelte';

  /** Says that the referee has come or gone, until the player's next move. */
  interface Props {
    isWatched: boolean;
    /** The referee was there before this page opened. */
    wasWatched: boolean;
    lastSentAt: number;
    isHidden: boolean;
  }
  let { isWatched, wasWatched, lastSentAt, isHidden }: Props = $props();

  const changedAt = held(
    () => String(isWatched),
    () => lastSentAt,
  );
  let hasCome = $state(false);
  $effect(() => {
    if (isWatched) hasCome = true;
  });
</script>

{#if lastSentAt === changedAt.value && (hasCome || wasWatched) && !isHidden}
  <Note><b>{isWatched ? m.march_guide_watched() : m.march_guide_alone()}</b></Note>
{/if}
