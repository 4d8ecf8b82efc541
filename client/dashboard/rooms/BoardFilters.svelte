<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { FILTERS, SORTS, type Filter, type Sort } from './sort-rooms.ts';
  import OutcomeMark from './OutcomeMark.svelte';
  import { classPart } from '../../class/load-parts.ts';
  import type { Named } from '../../../shared/protocols.ts';

  interface Props {
    /** The meeting's protocol. */
    of: Named;
    counts: Readonly<Record<Filter, number>>;
    filter: Filter;
    sort: Sort;
  }
  let { of, counts, filter = $bindable(), sort = $bindable() }: Props = $props();

  const uid = $props.id();

  const WORDS: Readonly<Record<Filter, () => string>> = $derived({
    all: m.board_filter_all,
    attention: m.board_filter_attention,
    playing: m.board_filter_playing,
    chosen: m.board_filter_chosen,
    undecided: m.board_filter_undecided,
    stuck: m.board_filter_stuck,
    broken: m.board_filter_broken,
    away: m.board_filter_away,
    ...classPart(of, 'dashboard')?.rooms.filters,
  });
  const SORT_WORDS: Readonly<Record<Sort, () => string>> = {
    number: m.board_sort_number,
    attention: m.board_sort_attention,
    outcome: m.board_sort_outcome,
  };
</script>

<!-- Each count is also the button that filters for those rooms. -->
<div class="filters line-1-2">
  <div class="counts line-1-2" role="group" aria-label={m.board_filter_label()}>
    {#each FILTERS as one (one)}
      <button class={one} aria-pressed={filter === one} onclick={() => (filter = filter === one ? 'all' : one)}>
        {#if one === 'chosen' || one === 'stuck' || one === 'broken'}<OutcomeMark kind={one} />{/if}
        {#if one === 'away'}<Icon name="away" />{/if}
        <b>{counts[one]}</b>{WORDS[one]()}
      </button>
    {/each}
  </div>
  <label class="muted" for="{uid}-sort">
    <span>{m.board_sort()}</span>
    <select class="select" id="{uid}-sort" bind:value={sort}>
      {#each SORTS as one (one)}<option value={one}>{SORT_WORDS[one]()}</option>{/each}
    </select>
  </label>
</div>

<style>
  .filters {
    justify-content: space-between;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: 0.4rem;
    min-height: 2.5rem;
    padding: 0 0.6rem;
    border: 1px solid transparent;
    border-radius: var(--r-control);
    background: none;
    color: var(--ink-2);
    font-size: var(--text-2);
    cursor: pointer;
  }
  button:hover {
    background: var(--sunk);
  }
  button[aria-pressed='true'] {
    border-color: var(--action);
    background: var(--raised);
    color: var(--ink);
    font-weight: 600;
  }
  b {
    font: 700 var(--text-4) / 1 var(--font-display);
    color: var(--ink);
  }
  .broken :global(.icon) {
    color: var(--violation);
  }
  .away :global(.icon) {
    color: var(--away);
  }
  label {
    display: inline-flex;
    align-items: center;
    gap: var(--s-2);
  }
  select {
    min-height: 2.5rem;
  }
  @media (max-width: 700px) {
    .counts {
      flex-wrap: nowrap;
      max-width: 100%;
      padding: 3px;
      overflow-x: auto;
    }
    button {
      min-height: var(--touch);
      white-space: nowrap;
    }
  }
</style>
