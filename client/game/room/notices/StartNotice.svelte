<script lang="ts">
  import { NEXT_GAME_NOTICE_MS } from '#shared/engine/room/battle.ts';
  import { m } from '#messages';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';
  import Notice from './Notice.svelte';

  /** Counts down to the next game without shifting the layout. `at` is on the `performance.now()` clock. */
  let { at }: { at: () => number | null } = $props();

  const left = new PolledValue(() => (at() ?? 0) - performance.now());
</script>

{#if left.now > 0 && left.now <= NEXT_GAME_NOTICE_MS}
  <div class="screen-only" role="alert">
    <Notice icon="wait">
      {m.room_starting()}{sentenceGap()}<b class="bold" aria-hidden="true">
        {m.room_seconds({ seconds: Math.ceil(left.now / 1000) })}
      </b>
    </Notice>
  </div>
{/if}

<style>
  div {
    position: fixed;
    z-index: 20;
    inset: 0 0 auto;
    box-shadow: var(--lift-2);
    pointer-events: none;
  }
</style>
