<script lang="ts">
  import { providePresence } from '#client/ui/board/absence.ts';
  import Board from '#client/ui/board/Board.svelte';
  import { seatNamesOf } from '#client/ui/words/named-cast.ts';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import Absences from '#client/game/seat/Absences.svelte';
  import type { RoomView } from '#shared/wire/room-view.ts';

  /** The board and its notes on absences, with the context that a room's page gives them. */
  let { view }: { view: RoomView } = $props();

  provideCast(
    () => view,
    () => seatNamesOf(view),
  );
  providePresence(() => view.seats);
</script>

<Board far={['A1', 'A2', 'A3']} near={['P1']} />
<Absences desk={{ room: { view }, now: () => 5000 }} />
