<script lang="ts">
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { conceptTermWords, conceptWords } from '#client/ui/words/by-id.ts';
  import type { ConceptWeek, ProtocolTrend } from './concept-trends.ts';
  import StandingBar from './StandingBar.svelte';

  /** One protocol's concepts, each with the class's standing in earlier weeks and now. */
  interface Props {
    label: string;
    trend: ProtocolTrend<unknown>;
    students: number;
    onstudents: (concept: Concept) => void;
  }
  let { label, trend, students, onstudents }: Props = $props();

  /** Up to this many earlier weeks each have a bar and a figure. More become a row of small columns. */
  const MAX_BARS = 2;

  const { past, concepts } = $derived(trend);
  const isLong = $derived(past.length > MAX_BARS);
  const weekWords = (week: number): string => (week === 0 ? m.trend_before() : m.trend_week({ week }));
</script>

{#snippet bar(week: ConceptWeek)}
  <div class="row-2">
    {#if week.wasAsked}
      <StandingBar {week} shape="past" />
      <span class="figure small" aria-hidden="true">{week.needWork || ''}</span>
    {:else}
      <span class="small quiet">{m.trend_not_asked()}</span>
    {/if}
  </div>
{/snippet}

{#snippet columns(weeks: readonly ConceptWeek[])}
  <div class="columns">
    {#each weeks as week (week.meeting)}
      {const name = $derived(weekWords(week.meeting))}
      {#if week.wasAsked}
        <StandingBar {week} shape="column" label={name} />
      {:else}
        {const words = $derived(`${name} · ${m.trend_not_asked()}`)}
        <span class="gap quiet" role="img" aria-label={words} title={words}>·</span>
      {/if}
    {/each}
  </div>
{/snippet}

<table aria-label={label}>
  <thead class="small muted">
    <tr>
      <th scope="col" class="concept">{m.trend_concept()}</th>
      {#if isLong}
        <th scope="col" class="weeks">{m.trend_weeks({ from: past[0] || 1, to: past.at(-1) ?? 0 })}</th>
      {:else}
        {#each past as week (week)}<th scope="col" class="week">{weekWords(week)}</th>{/each}
      {/if}
      <th scope="col" class="now">
        <span class="spread">{m.trend_now({ count: students })} <b aria-hidden="true">{m.trend_need_work()}</b></span>
      </th>
    </tr>
  </thead>
  <tbody>
    {#each concepts as { concept, past: weeks, now } (concept)}
      {const name = $derived(conceptWords(concept))}
      <tr>
        <th scope="row" class="concept">
          <span class="name">{name}</span> <span class="term small quiet">{conceptTermWords(concept)}</span>
        </th>
        {#if isLong}
          <td class="weeks">{@render columns(weeks)}</td>
        {:else}
          {#each weeks as week (week.meeting)}<td class="week">{@render bar(week)}</td>{/each}
        {/if}
        <td class="now">
          <div class="row-2">
            <StandingBar week={now} shape="now" />
            {#if now.needWork > 0}
              {const words = $derived(
                m.assign_about({ what: m.concepts_need_work({ count: now.needWork }), title: name }),
              )}
              <button
                class="figure bare-button text-button"
                aria-label={words}
                title={words}
                onclick={() => onstudents(concept)}
              >
                {now.needWork}
              </button>
            {:else}
              <span class="figure"></span>
            {/if}
          </div>
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  th,
  td {
    padding: 0 0 0 var(--s-2);
    font-weight: 400;
    text-align: start;
  }
  thead th {
    padding-bottom: 2px;
  }
  thead .now {
    color: var(--ink);
    font-weight: 600;
  }
  thead b {
    color: var(--away);
    font-weight: 600;
  }
  tbody tr {
    height: 2rem;
    border-top: 1px solid var(--edge);
  }
  .concept {
    width: 42%;
    padding: 2px 0;
    line-height: 1.15;
  }
  .name {
    margin-inline-end: var(--s-1);
  }
  .term {
    display: inline-block;
  }
  .week {
    width: 14%;
  }
  .week:nth-child(2):nth-last-child(2) {
    width: 22%;
  }
  .weeks {
    width: 31%;
    padding-inline-end: var(--s-2);
  }
  .figure {
    flex: none;
    min-width: 1.5rem;
    color: var(--away);
    font-weight: 700;
  }
  .now .figure {
    text-align: end;
  }
  .now .row-2,
  .week .row-2 {
    gap: var(--s-1);
  }
  .week .figure {
    font-weight: 600;
  }
  .columns {
    display: flex;
    gap: 2px;
  }
  .gap {
    flex: 1;
    min-width: 0;
    max-width: 1.5rem;
    text-align: center;
  }
  /* On a phone, a concept's name has a line of its own, with its weeks below. */
  @media (max-width: 36rem) {
    table,
    thead,
    tbody {
      display: block;
    }
    tr,
    tbody tr {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      height: auto;
      padding-block: var(--s-1);
    }
    .concept {
      width: 100%;
    }
    .week,
    .weeks,
    .now {
      padding-inline: 0;
    }
    .week,
    .week:nth-child(2):nth-last-child(2) {
      width: 26%;
    }
    .weeks {
      width: 50%;
      padding-inline-end: var(--s-3);
    }
    .now {
      flex: 1;
    }
  }
</style>
