<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import Later from '../../parts/Later.svelte';
  import { pagePartOf } from '../../protocols.ts';
  import type { Playhead } from '../playhead.svelte.ts';
  import type { FullSession } from '../open-session.ts';
  import type { TourState } from '../tour/tour-state.svelte.ts';
  import Tour from '../tour/Tour.svelte';
  import type { VerdictOn } from '../verdict.svelte.ts';

  /** A debrief's results: why agreement broke, the turning points, and three takeaways. */
  interface Props {
    session: FullSession;
    judged: VerdictOn;
    head: Playhead;
    /** Omitted for the presenter, who has the turning points elsewhere. */
    guide?: TourState | undefined;
    /** Hides the verdict from followers, because it would reveal later events. */
    follows?: boolean;
  }
  let { session, judged, head, guide, follows = false }: Props = $props();
</script>

{#if judged.verdict !== null}
  {@const { verdict } = judged}
  {#if !follows}
    <Later part={pagePartOf(session.index.header, 'replay').why}>
      {#snippet children(Why)}<Why {session} {verdict} {head} />{/snippet}
    </Later>
  {/if}
  <Tour index={session.index} {verdict} {guide} />
{:else if judged.failed}
  <p role="alert">{m.replay_judge_failed()}</p>
{:else}
  <p class="eyebrow">{m.judging_short()}</p>
{/if}
