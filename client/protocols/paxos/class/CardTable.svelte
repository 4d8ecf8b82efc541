<script lang="ts">
  import { acceptorsOf } from '#shared/engine/game/seats.ts';
  import type { Round, Table } from '#shared/protocols/paxos/table/table.ts';
  import type { CardTableProps } from '#client/class/base/protocol-parts.ts';
  import RoundTable from '../boards/RoundTable.svelte';

  let { table, armies, room }: CardTableProps = $props();

  /** The width that a general's column needs for its words, in pixels. A narrower one shows only signs. */
  const COLUMN = 130;

  let width = $state(0);

  const rows = $derived(table as Table);
  const isMany = $derived(armies > 3);
</script>

<div bind:clientWidth={width}>
  <RoundTable
    table={rows}
    generals={acceptorsOf(armies)}
    {room}
    low
    headed={isMany}
    mini={isMany && width < armies * COLUMN}
    matters={({ n }: Round) => n === rows.at(-1)?.n}
  />
</div>

<style>
  /* Two cards side by side are about as narrow as a phone. */
  div {
    --text-2: var(--text-1);
  }
</style>
