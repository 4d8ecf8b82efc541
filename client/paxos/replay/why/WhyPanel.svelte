<script lang="ts">
  import type { Verdict } from '../../../../shared/paxos/judge/verdict.ts';
  import { m } from '../../../i18n/generated/messages.js';
  import { offerGoTo } from '../../../parts/event-target.ts';
  import VerdictSheet from '../../../judge/VerdictSheet.svelte';
  import type { Playhead } from '../../../replay/playhead.svelte.ts';
  import type { FullSession } from '../../../replay/open-session.ts';
  import { showThere } from '../../../replay/show-event.ts';
  import BlameChains from './BlameChains.svelte';
  import RepairedGame from './RepairedGame.svelte';
  import Soon from '../../../parts/Soon.svelte';

  /** The judge's verdict on the whole session. Each event in it links to its moment in the replay. */
  let { session, verdict, head }: { session: FullSession; verdict: Verdict; head: Playhead } = $props();

  let repaired = $state(false);

  offerGoTo((seq) => void showThere(head, seq));
</script>

<section class="card stack-3 pad-4-5" aria-labelledby="why-heading">
  <h2 class="heading-5" id="why-heading">{m.why_heading()}</h2>
  <Soon><VerdictSheet {verdict} under={2} inLesson={'scene' in session.index.header} /></Soon>
</section>
{#if verdict.blame.length > 0}
  <section class="card stack-3 pad-4-5" aria-labelledby="chain-heading">
    <h2 class="heading-5" id="chain-heading">{m.why_chain_heading()}</h2>
    <p class="quiet">{m.why_chain_words()}</p>
    <Soon><BlameChains index={session.index} {verdict} /></Soon>
    <p>
      <button class="button" aria-expanded={repaired} aria-controls="mended" onclick={() => (repaired = !repaired)}>
        {repaired ? m.why_mended_hide() : m.why_mended_show()}
      </button>
    </p>
    <div id="mended">
      {#if repaired}<RepairedGame {session} {verdict} {head} />{/if}
    </div>
  </section>
{/if}

<style>
  #mended {
    min-width: 0;
  }
</style>
