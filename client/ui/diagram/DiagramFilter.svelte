<script lang="ts">
  import { EVERYTHING, type Filter } from '../../../shared/engine/diagram/filter.ts';
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';

  interface Props {
    seats: readonly Seat[];
    /** The ballot numbers that occur in letters. A protocol may have none. */
    numbers: readonly number[];
    filter?: Filter;
  }
  /** Filters the diagram by ballot number and seat. Everything else turns pale. */
  let { seats, numbers, filter = $bindable(EVERYTHING) }: Props = $props();

  const cast = castHere();
</script>

<div class="row-2">
  {#if numbers.length > 0}<label>
      <span class="hidden">{m.diagram_filter_n()}</span>
      <select
        class="select"
        value={filter.n === null ? '' : String(filter.n)}
        onchange={({ currentTarget: { value } }) => (filter = { ...filter, n: value === '' ? null : Number(value) })}
      >
        <option value="">{m.diagram_filter_n_all()}</option>
        {#each numbers as n (n)}<option value={String(n)}>{n}</option>{/each}
      </select>
    </label>{/if}
  <label>
    <span class="hidden">{m.diagram_filter_seat()}</span>
    <select
      class="select"
      value={filter.seat ?? ''}
      onchange={({ currentTarget: { value } }) => (filter = { ...filter, seat: value === '' ? null : (value as Seat) })}
    >
      <option value="">{m.diagram_filter_seat_all()}</option>
      {#each seats as seat (seat)}<option value={seat}>{cast.label(seat)}</option>{/each}
    </select>
  </label>
</div>

<style>
  label {
    flex: 1;
    min-width: 0;
  }
  select {
    width: 100%;
    text-overflow: ellipsis;
  }
</style>
