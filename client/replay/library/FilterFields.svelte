<script lang="ts">
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import type { Quadrant } from '../../../shared/engine/game/verdict.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import TextField from '../../ui/parts/TextField.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import type { SessionSummary } from './stored-session.ts';
  import { originsIn, protocolsIn, QUADRANT_ORDER, SORTS, type Filter, type Sort } from './filter.ts';
  import { ORIGIN_WORDS } from './words.ts';

  let { filter = $bindable(), cards }: { filter: Filter; cards: readonly SessionSummary[] } = $props();

  const offered = offeredProtocols();
  const uid = $props.id();

  const SORT_WORDS: Readonly<Record<Sort, () => string>> = {
    newest: m.library_sort_newest,
    name: m.library_sort_name,
    longest: m.library_sort_longest,
    outcome: m.library_sort_outcome,
  };
  const origins = $derived(originsIn(cards));
  const protocols = $derived(protocolsIn(offered, cards));
  /** It stays while it hides anything, so that it can be reset. */
  const mixed = $derived(protocols.length > 1 || filter.protocol !== 'any');

  /** Each protocol on show has its own words for the same kind of result. */
  function quadrantWords(quadrant: Quadrant): string {
    const shown = filter.protocol === 'any' ? protocols : [protocolIn(offered, filter)];
    return shown.map(({ cast }) => cast.quadrant(quadrant)).join(' / ');
  }
</script>

<div class="fields" class:mixed role="search">
  <TextField
    id="{uid}-text"
    label={m.library_search()}
    placeholder={m.library_search_hint()}
    type="search"
    bind:value={filter.text}
  />
  <label class="muted small" for="{uid}-quadrant">
    <span>{m.library_filter_quadrant()}</span>
    <select class="select wide-select" id="{uid}-quadrant" bind:value={filter.quadrant}>
      <option value="any">{m.library_any()}</option>
      {#each QUADRANT_ORDER as one (one)}<option value={one}>{quadrantWords(one)}</option>{/each}
    </select>
  </label>
  <label class="muted small" for="{uid}-origin">
    <span>{m.library_filter_origin()}</span>
    <select class="select wide-select" id="{uid}-origin" bind:value={filter.origin}>
      <option value="any">{m.library_any()}</option>
      {#each origins as one (one)}<option value={one}>{ORIGIN_WORDS[one]()}</option>{/each}
    </select>
  </label>
  {#if mixed}
    <label class="muted small" for="{uid}-protocol">
      <span>{m.library_filter_protocol()}</span>
      <select class="select wide-select" id="{uid}-protocol" bind:value={filter.protocol}>
        <option value="any">{m.library_any()}</option>
        {#each protocols as { outline, cast } (outline.id)}<option value={outline.id}>{cast.title()}</option>{/each}
      </select>
    </label>
  {/if}
  <label class="muted small" for="{uid}-sort">
    <span>{m.library_sort()}</span>
    <select class="select wide-select" id="{uid}-sort" bind:value={filter.sort}>
      {#each SORTS as one (one)}<option value={one}>{SORT_WORDS[one]()}</option>{/each}
    </select>
  </label>
  <label class="tick muted small">
    <input class="tick-box" type="checkbox" bind:checked={filter.mistaken} />{m.library_mistaken()}
  </label>
</div>

<style>
  .fields {
    display: grid;
    grid-template-columns: minmax(12rem, 2fr) repeat(3, minmax(8rem, 1fr)) auto;
    gap: var(--s-2) var(--s-4);
    align-items: end;
  }
  .mixed {
    grid-template-columns: minmax(12rem, 2fr) repeat(4, minmax(8rem, 1fr)) auto;
  }
  label {
    display: grid;
    gap: 0.35rem;
    min-width: 0;
  }
  .tick {
    display: inline-flex;
    align-items: center;
    gap: var(--s-2);
    min-height: 3rem;
    font-weight: 600;
    color: var(--ink);
    cursor: pointer;
  }
  @media (max-width: 1000px) {
    .fields {
      grid-template-columns: repeat(auto-fit, minmax(min(100%, 9rem), 1fr));
    }
    .fields > :global(.text-field),
    .tick {
      grid-column: 1 / -1;
    }
  }
</style>
