<script lang="ts">
  import { acceptorsOf } from '#shared/engine/game/seats.ts';
  import type { PaxosSeatPosition } from '#shared/protocols/paxos/questions/question.ts';
  import type { Table } from '#shared/protocols/paxos/table/table.ts';
  import RoundTable from '../boards/RoundTable.svelte';

  /** A table of rounds at the size of a question. With `pointed`, it is a real game, which may be long enough to fold. */
  let { table, position, pointed }: { table: Table; position: PaxosSeatPosition; pointed?: number | null } = $props();

  const generals = $derived(acceptorsOf(position.armies));
</script>

<div class={{ many: generals.length > 3 }}>
  {#if pointed === undefined}
    <RoundTable {table} {generals} headed you={position.seat} />
  {:else}
    <RoundTable {table} {generals} headed {pointed} room={440} slack={10_000} />
  {/if}
</div>

<style>
  /* A question is about as wide as a phone, even on a laptop. */
  div {
    max-width: 44rem;
    --text-5: var(--text-4);
    --text-3: var(--text-2);
  }
  div > :global(.rounds.headed) {
    --gutter: 3.875rem;
  }
  div :global(td > .cell) {
    padding-block: 3px;
  }
  div:not(.many) :global(td > .broke) {
    padding-inline: var(--s-1);
  }
  div :global(small),
  .many :global(td b) {
    font-size: var(--text-1);
  }
  .many :global(td b > .icon) {
    display: none;
  }
</style>
