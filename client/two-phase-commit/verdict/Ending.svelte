<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Verdict } from '../../../shared/two-phase-commit/judge.ts';
  import { provideCast } from '../../parts/cast.ts';
  import ResultHeader from '../../room/ResultHeader.svelte';
  import type { Headline } from '../../words/protocol-words.ts';
  import Decisions from './Decisions.svelte';
  import { storyOf } from './story.ts';

  /** The end of a game: the reader's result, what decided the game, and who decided what. */
  interface Props {
    headline: Headline;
    verdict: Verdict;
    /** What to do next. */
    lead: Snippet;
    children?: Snippet;
  }
  let { headline, verdict, lead, children }: Props = $props();

  provideCast(() => verdict);
</script>

<div class="ending">
  <ResultHeader {headline} />
  <div class="story stack-2">
    {#each storyOf(verdict) as sentence (sentence)}<p class="large">{sentence}</p>{/each}
    <Decisions {verdict} />
  </div>
  <div class="stack-4">{@render lead()}{@render children?.()}</div>
</div>

<style>
  .ending {
    display: grid;
    gap: var(--s-4) var(--s-6);
    align-items: start;
  }
  @media screen and (min-width: 901px) {
    .ending {
      grid-template-rows: auto 1fr;
      grid-template-columns: minmax(0, 1fr) minmax(0, 1.15fr);
    }
    .story {
      grid-row: 1 / span 2;
      grid-column: 2;
    }
  }
</style>
