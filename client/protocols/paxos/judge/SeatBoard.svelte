<script lang="ts">
  import { acceptorsOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
  import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
  import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
  import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';
  import type { PlayerLog } from '#shared/protocols/paxos/replay/retry.ts';
  import { playerTable } from '#shared/protocols/paxos/table/seen.ts';
  import FogBoard from '#client/ui/board/FogBoard.svelte';
  import Notebook from '#client/ui/board/Notebook.svelte';
  import { provideViewer } from '#client/ui/parts/cast.ts';
  import RoundTable from '../boards/RoundTable.svelte';
  import { notebookLines } from '../questions/picture.ts';

  /** A finished game as one seat had seen it after the event `until`: its table, and a general's notebook. */
  let { index, seat, until }: { index: SessionIndex; seat: Seat; until: number } = $props();

  provideViewer(() => seat);

  const generals = $derived(acceptorsOf(index.header.armies));
  const log = $derived(perspectiveOf(index, seat));
  const view = $derived.by(() => {
    const { header, events } = log as unknown as PlayerLog;
    return events.slice(0, log.seqs.filter((seq) => seq <= until).length).reduce(viewEvent, newView(header, seat));
  });
</script>

<div>
  <FogBoard {seat} far={generals} grand>
    {#snippet table(room, slack)}
      <RoundTable table={playerTable(view, 'letters')} {generals} you={seat} {room} {slack} />
    {/snippet}
  </FogBoard>
  {#if isAcceptor(seat)}<Notebook lines={notebookLines(view.notebook)} />{/if}
</div>

<style>
  div {
    display: grid;
    grid-auto-columns: 16rem;
    grid-auto-flow: column;
    grid-template: 100% / minmax(0, 1fr);
    align-items: center;
    height: 100%;
  }
  div > :global(section) {
    margin: var(--s-4);
  }
</style>
