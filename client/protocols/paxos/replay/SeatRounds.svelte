<script lang="ts">
  import { acceptorsOf } from '#shared/engine/game/seats.ts';
  import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
  import { playerTable } from '#shared/protocols/paxos/table/seen.ts';
  import type { Occasion, PlayerGame } from '#client/ui/board/player-game.ts';
  import { isMarkedOn, tableDetailOf } from '../desk/prompt.ts';
  import DenseTable from './DenseTable.svelte';

  /** One player's table of rounds, without their desk. */
  let { play, occasion }: { play: PlayerGame<PlayerView>; occasion: Occasion } = $props();

  const { header, seat } = $derived(play);
  const table = $derived(playerTable(play.view, tableDetailOf(play.view, isMarkedOn(occasion, header))));
</script>

<DenseTable
  {table}
  generals={acceptorsOf(header.armies)}
  you={seat}
  notebookOf={(general) => (general === seat ? play.view.notebook : null)}
  live
/>
