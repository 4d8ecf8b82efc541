<script lang="ts">
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { timeWords } from '#client/ui/words/dates.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';
  import type { LiveTerms } from './live-terms.svelte.ts';

  /** What can't wait until the homework is done: a meeting that is under way, and a deadline that is near. */
  let { code, live }: { code: string; live: LiveTerms } = $props();

  const NEAR_MINUTES = 60;

  const { terms } = $derived(live);
  const minutes = $derived(Math.max(0, Math.floor(live.left / 60_000)));
  /** Where sections have deadlines of their own, the class's may not be this reader's. */
  const isReaders = $derived(terms?.yours === true || !terms?.deadlines?.length);
</script>

<div class="sticky-top" role="status">
  {#if terms?.meetingOn}
    <Notice icon="person">
      {m.homework_meeting_on()}{sentenceGap()}<a class="bold" href={withBase(`/class/${code}`)}>
        {m.homework_meeting_join()}
      </a>
    </Notice>
  {/if}
  {#if terms?.until && isReaders && !live.isClosed && minutes < NEAR_MINUTES}
    <Notice icon="wait">
      {m.assignment_near({ time: timeWords(terms.until) })}{sentenceGap()}<b role="timer" aria-live="off">
        {m.assignment_minutes_left({ count: minutes })}
      </b>
    </Notice>
  {/if}
</div>
