<script lang="ts">
  import { onMount } from 'svelte';
  import type { Verdict } from '../../../shared/game/verdict.ts';
  import type { SessionIndex } from '../../../shared/replay/session-index.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { pagePartOf } from '../../protocols.ts';
  import type { TourState } from './tour-state.svelte.ts';

  /** A tour of the session's turning points, and three takeaways. It needs no teacher. */
  interface Props {
    index: SessionIndex;
    verdict: Verdict;
    /** Without it, only the three takeaways are shown. */
    guide?: TourState | undefined;
  }
  let { index, verdict, guide }: Props = $props();

  const part = $derived(pagePartOf(index.header, 'replay'));
  const stops = $derived(part.tour(index, verdict));
  const lines = $derived(part.takeaways(index, verdict, guide !== undefined));
  onMount(() => guide?.offer(stops));

  let begin = $state<HTMLElement>();

  /** When the tour ends, the focus returns to its start button without scrolling. */
  let on = false;
  $effect(() => {
    const before = on;
    on = guide !== undefined && guide.at !== null;
    if (before && !on) begin?.focus({ preventScroll: true });
  });
</script>

<section class="card stack-3 pad-4-5" aria-labelledby={guide === undefined ? 'take-heading' : 'tour-heading'}>
  {#if guide !== undefined}
    <h2 id="tour-heading" class="screen-only heading-5">{m.tour_heading()}</h2>
    <p class="screen-only">{m.tour_invite({ count: stops.length })}</p>
    <p class="screen-only">
      <button class="button primary" bind:this={begin} onclick={() => guide.go(stops, 0)}>{m.tour_begin()}</button>
    </p>
    <details class="screen-only">
      <summary>{m.tour_all()}</summary>
      <ol>
        {#each stops as each, i (i)}
          <li>
            <button
              class="line bare-button capital"
              aria-current={i === guide.at ? 'step' : undefined}
              onclick={() => guide.go(stops, i)}
            >
              {each.words()}
            </button>
          </li>
        {/each}
      </ol>
    </details>
  {/if}
  {#if lines.length > 0}
    <h3 id="take-heading" class="heading-3">{m.take_heading()}</h3>
    <ul class="stack-2">
      {#each lines as line (line)}<li>{line}</li>{/each}
    </ul>
  {/if}
</section>

<style>
  h3:not(:first-child) {
    padding-top: var(--s-2);
    border-top: 1px solid var(--edge);
  }
  summary {
    display: flex;
    align-items: center;
    min-height: var(--touch);
    cursor: pointer;
  }
  ol {
    padding-left: 2rem;
    list-style: decimal;
  }
  .line {
    min-height: var(--touch);
    padding: var(--s-1) 0;
    color: var(--ink);
    font: inherit;
    text-align: left;
  }
  .line:hover {
    text-decoration: underline;
  }
  .line[aria-current] {
    font-weight: 700;
  }
  ul {
    padding-left: 1.2rem;
    list-style: disc;
  }
</style>
