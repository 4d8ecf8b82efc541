<script lang="ts">
  import { providePresence } from '../../../client/ui/board/absence.ts';
  import Board from '../../../client/ui/board/Board.svelte';
  import { namesAt } from '../../../client/ui/words/named-cast.ts';
  import { provideCast } from '../../../client/ui/parts/cast.ts';
  import type { RoomView } from '../../../shared/wire/room-view.ts';

  /** The board with the context that a room's page gives it. */
  let { view }: { view: RoomView } = $props();

  provideCast(
    () => view,
    () => namesAt(view),
  );
  providePresence(() => view.seats);
</script>

<Board far={['A1', 'A2', 'A3']} near={['P1']} />
