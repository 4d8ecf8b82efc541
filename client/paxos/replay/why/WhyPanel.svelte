<script lang="ts">
  import type { Verdict } from '../../../../shared/paxos/judge/verdict.ts';
  import { m } from '../../../i18n/generated/messages.js';
  import type { Playhead } from '../../../replay/playhead.svelte.ts';
  import type { FullSession } from '../../../replay/open-session.ts';
  import VerdictPanel from '../../../replay/VerdictPanel.svelte';
  import { indexOf } from '../../replayed-session.ts';
  import BlameChains from './BlameChains.svelte';
  import RepairedGame from './RepairedGame.svelte';
  import Soon from '../../../parts/Soon.svelte';

  /** The verdict, and how the blamed moves broke agreement. Its terms don't fit a game of announcements. */
  let { session, verdict, head }: { session: FullSession; verdict: Verdict; head: Playhead } = $props();

  let repaired = $state(false);
</script>

{#if session.index.header.letters !== 'announcements'}
  <VerdictPanel {session} {verdict} {head}>
    {#if verdict.blame.length > 0}
      <section class="card stack-3 pad-4-5" aria-labelledby="chain-heading">
        <h2 class="heading-5" id="chain-heading">{m.why_chain_heading()}</h2>
        <p class="quiet">{m.why_chain_words()}</p>
        <Soon><BlameChains index={indexOf(session)} {verdict} /></Soon>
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
  </VerdictPanel>
{/if}

<style>
  #mended {
    min-width: 0;
  }
</style>
