<script lang="ts">
  import type { Verdict } from '../../../shared/engine/game/verdict.ts';
  import type { SessionIndex } from '../../../shared/engine/replay/session-index.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere, provideCast } from '../../ui/parts/cast.ts';
  import { viewerProtocol } from '../../protocol.ts';
  import { replayOf } from './replay-part.ts';
  import { countMistakes, type Story } from './story.ts';
  import ChargeList from './ChargeList.svelte';
  import FactList from './FactList.svelte';
  import VerdictButton from './VerdictButton.svelte';
  import { sentences } from '../../ui/words/text.ts';

  /** The whole account of a game: its result, its facts and its mistakes. */
  interface Props {
    verdict: Verdict;
    /** Null without the record. */
    index?: SessionIndex | null;
    /** The page has told the result already, from this story. */
    told?: Story;
    /** The level of the parent heading. */
    under: number;
  }
  let { verdict, index = null, told, under }: Props = $props();

  const outer = castHere();
  provideCast(
    () => verdict,
    () => outer.names,
  );
  const cast = castHere();
  const part = replayOf(viewerProtocol());

  const story = $derived(told ?? part.story(part.account(verdict, index), { cast }));
  const count = $derived(countMistakes(story.charges));
</script>

{#if told === undefined}
  <div class="stack-1 readable">
    <p class="heading-4 breaks" class:fault-text={story.upset === 'broken'}>{story.headline.words}</p>
    {#if story.cause.length > 0}<p class="breaks">{sentences(story.cause.map(cast.sentence))}</p>{/if}
  </div>
{/if}
<FactList facts={story.facts} />
<section class="stack-3">
  <svelte:element this={`h${under + 1}`} class="heading-3-tight">{m.verdict_mistakes({ count })}</svelte:element>
  <ChargeList charges={story.charges} />
</section>
<p><VerdictButton {verdict} /></p>

<style>
  section {
    padding-top: var(--s-3);
    border-top: 1px solid var(--edge);
  }
</style>
