<script lang="ts">
  import type { Section } from '#shared/class/base/sections.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { listed } from '#client/ui/words/text.ts';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { classProtocols } from '#client/class/base/class-protocols.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import { STANDING_WORDS } from '#client/class/evidence/standing-words.ts';
  import HiddenResults from '#client/class/marks/HiddenResults.svelte';
  import SectionFilter from '#client/class/people/sections/SectionFilter.svelte';
  import { changeIn, protocolTrends, type ProtocolTrend } from './concept-trends.ts';
  import ConceptTable from './ConceptTable.svelte';
  import { watchTrend } from './watch-trend.svelte.ts';

  /** Is the class getting better? The protocol that it worked on last is open, and the earlier ones are folded. */
  interface Props extends DashboardProps {
    /** The trend of all the reader's students. */
    whole: ReturnType<typeof watchTrend>;
    /** The number of the meeting that is on. */
    live: number | null;
    onstudents: (concept: Concept, section: Section | null) => void;
  }
  let { model, view, whole, live, onstudents }: Props = $props();

  const uid = $props.id();
  const protocols = classProtocols();
  const STANDINGS = ['understood', 'too-little', 'needs-work'] as const;
  /** The shares of the faint bars that show a new class what will be here. */
  const PLACEHOLDERS = [35, 50, 70, 85];

  let section = $state<Section | null>(null);
  const narrowed = watchTrend(() => ({ model, view, section: section ?? undefined }));
  const { answer, refusal } = $derived(section === null || narrowed.answer === null ? whole : narrowed);
  const trends = $derived(protocolTrends(protocols, answer?.weeks ?? []));
  const students = $derived(answer?.weeks.at(-1)?.students ?? 0);
  const hasWork = $derived((whole.answer?.weeks.length ?? 0) > 0);

  function choose(chosen: Section | null): void {
    section = chosen;
    if (chosen !== null) void narrowed.refresh();
  }

  function changeWords(trend: ProtocolTrend<unknown>): string {
    const change = changeIn(trend, live);
    if (change === null) return '';
    const { since, fewer, more } = change;
    const named = { since, fewer: conceptsWords(fewer), more: conceptsWords(more) };
    if (fewer.length === 0) return (more.length === 0 ? m.trend_same : m.trend_worse)(named);
    return (more.length === 0 ? m.trend_better : m.trend_mixed)(named);
  }

  function conceptsWords(concepts: readonly string[]): string {
    return concepts.length > 2 ? m.trend_concepts({ count: concepts.length }) : listed(concepts.map(conceptWords));
  }

  function needWords({ concepts: [worst] }: ProtocolTrend<unknown>): string {
    const count = worst?.now.needWork ?? 0;
    return count === 0 ? m.trend_no_need() : m.trend_most_need({ count, concept: conceptWords(worst?.concept ?? '') });
  }
</script>

{#snippet table(trend: (typeof trends)[number])}
  {const change = $derived(changeWords(trend))}
  {#if change !== ''}<p class="change">{change}</p>{/if}
  <ConceptTable
    label={trend.protocol.cast.title()}
    {trend}
    {students}
    onstudents={(concept: Concept) => onstudents(concept, section)}
  />
{/snippet}

<section class="card pad-4 stack-2 one-column" aria-labelledby={uid}>
  <header class="line-1-2">
    <h2 class="heading-4" id={uid}>{m.trend_heading()}</h2>
    {#if hasWork && !hidden.outcomes}
      <SectionFilter {view} bind:section={() => section, choose} />
      <p class="key small muted wrap-0-3">
        {#each STANDINGS as standing (standing)}
          <span><i class={standing}></i>{STANDING_WORDS[standing]()}</span>
        {/each}
      </p>
    {/if}
  </header>
  <Fault of={refusal} />
  {#if hidden.outcomes}
    <HiddenResults />
  {:else if answer === null}
    {#if refusal === null}<p class="quiet" role="status">{m.keep_coming()}</p>{/if}
  {:else if trends.length === 0}
    <p class="muted">{m.trend_empty()}</p>
    <div class="placeholders stack-3" aria-hidden="true">
      {#each PLACEHOLDERS as share (share)}
        <span><i style:width="{share}%"></i></span>
      {/each}
    </div>
  {:else}
    {#each trends as trend, i (trend.protocol.outline.id)}
      {#if trends.length === 1}
        {@render table(trend)}
      {:else}
        <details open={trend.latest === trends[0]?.latest} class={{ later: i > 0 }}>
          <summary>
            <h3 class="heading-3">{trend.protocol.cast.title()}</h3>
            <span class="small muted">{needWords(trend)}</span>
          </summary>
          {@render table(trend)}
        </details>
      {/if}
    {/each}
  {/if}
</section>

<style>
  section {
    /* A tint of the third army's green, so that the needs stand out in both themes. */
    --understood: rgb(46 150 112 / 0.45);
    --unknown: rgb(150 130 90 / 0.2);
    align-content: start;
  }
  details .change {
    margin-bottom: var(--s-2);
  }
  summary {
    padding-block: var(--s-1);
    cursor: pointer;
  }
  [open] > summary > span {
    display: none;
  }
  h3 {
    display: inline;
    margin-inline-end: var(--s-2);
  }
  .later {
    padding-top: var(--s-1);
    border-top: 1px solid var(--edge);
  }
  h2 {
    margin-inline-end: auto;
  }
  .key i {
    display: inline-block;
    width: 0.7em;
    height: 0.7em;
    margin-inline-end: var(--s-1);
    border-radius: 2px;
    forced-color-adjust: none;
  }
  .understood {
    background: var(--understood);
  }
  .too-little {
    background: var(--unknown);
    box-shadow: inset 0 0 0 1px var(--edge);
  }
  .needs-work {
    background: var(--away);
  }
  .placeholders {
    margin-top: var(--s-2);
  }
  .placeholders > span,
  .placeholders i {
    display: block;
    height: 1.25rem;
    border-radius: 3px;
    background: var(--paper);
  }
  .placeholders i {
    background: var(--army-3-soft);
  }
</style>
