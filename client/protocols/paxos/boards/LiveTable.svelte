<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { acceptorsOf, proposersOf } from '#shared/engine/game/seats.ts';
  import type { Round } from '#shared/protocols/paxos/table/table.ts';
  import type { WatchProps } from '#client/game/room/protocol-parts.ts';
  import Board from '#client/ui/board/Board.svelte';
  import RoundTable from './RoundTable.svelte';
  import { watchedTableOf } from './watched-table.ts';

  let { watch, pinned }: WatchProps = $props();

  const laptop = new MediaQuery('(min-width: 62rem)');

  const { armies } = $derived(watch.header);
  const generals = $derived(acceptorsOf(armies));
  const rows = $derived(watchedTableOf(watch.game));
</script>

{#if rows !== null}
  <div class="table">
    <Board far={generals} near={proposersOf(armies)} camp={pinned} grand={laptop.current}>
      {#snippet table(room, slack)}
        <RoundTable table={rows} {generals} {room} {slack} matters={({ n }: Round) => n === rows.at(-1)?.n} />
      {/snippet}
    </Board>
  </div>
{/if}

<style>
  .table {
    height: clamp(26rem, 100dvh - 11rem, 40rem);
  }
</style>
