<script lang="ts">
  import { m } from '#messages';

  /** The times that can still be chosen, regardless of what any player knows. */
  interface Props {
    /** Sorted. "open" comes last if any other time can be chosen too. */
    reading: readonly string[];
    chosen: readonly string[];
  }
  let { reading, chosen }: Props = $props();

  const uid = $props.id();

  const open = $derived(reading.includes('open'));
  const values = $derived(reading.filter((value) => value !== 'open'));

  function openWords(): string {
    if (!open) return m.board_gauge_closed();
    return values.length === 0 ? m.board_gauge_any() : m.board_gauge_open();
  }
</script>

<section class="card pad-4 stack-2" aria-labelledby="{uid}-heading">
  <h2 class="heading-4" id="{uid}-heading">{m.board_gauge()}</h2>
  <ul class="stack-1">
    {#each values as value (value)}
      {const is = $derived(chosen.includes(value))}
      <li class={['row-2', { chosen: is }]}>
        {#if is}
          <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
        {/if}
        {is ? m.board_gauge_is({ value }) : m.board_gauge_value({ value })}
      </li>
    {/each}
    <li class={['row-2', { open }]}>{openWords()}</li>
  </ul>
</section>

<style>
  li {
    padding: var(--s-1) var(--s-3);
    border-left: 6px solid var(--line);
    background: var(--sunk);
  }
  .chosen {
    border-left-color: var(--chosen);
    background: var(--chosen-soft);
    font-weight: 600;
  }
  li:last-child {
    border-left: 6px dotted var(--edge);
    background: none;
    color: var(--ink-2);
  }
  li.open:last-child {
    border-left-color: var(--line);
  }
</style>
