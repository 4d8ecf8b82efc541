<script lang="ts">
  import { EMPTY_FILTER, type Filter } from '#shared/engine/diagram/filter.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import { useCast } from '../parts/cast.ts';

  interface Props {
    seats: readonly Seat[];
    /** The ballot numbers that occur in letters. A protocol may have none. */
    numbers: readonly number[];
    filter?: Filter;
  }
  /** Filters the diagram by ballot number and seat. Everything else turns pale. */
  let { seats, numbers, filter = $bindable(EMPTY_FILTER) }: Props = $props();

  const cast = useCast();
</script>

<div class="row-2">
  {#if numbers.length > 0}
    <select
      class="select"
      aria-label={m.diagram_filter_n()}
      value={filter.n ?? ''}
      onchange={({ currentTarget: { value } }) => (filter = { ...filter, n: value === '' ? null : Number(value) })}
    >
      <option value="">{m.diagram_filter_n_all()}</option>
      {#each numbers as n (n)}<option value={n}>{n}</option>{/each}
    </select>
  {/if}
  <select
    class="select"
    aria-label={m.diagram_filter_seat()}
    value={filter.seat ?? ''}
    onchange={({ currentTarget: { value } }) => (filter = { ...filter, seat: value === '' ? null : (value as Seat) })}
  >
    <option value="">{m.diagram_filter_seat_all()}</option>
    {#each seats as seat (seat)}<option value={seat}>{cast.label(seat)}</option>{/each}
  </select>
</div>

<style>
  select {
    flex: 1;
    width: 0;
    text-overflow: ellipsis;
  }
</style>
