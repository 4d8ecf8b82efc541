<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import type { Reading } from '../../class/protocol-parts.ts';
  import { BoardView } from '../rooms/board-view.svelte.ts';

  /** Sums up the running games. It is left out for a single game, whose players would learn what their letters don't say. */
  let { model, view, tally }: { model: ClassModel; view: DeskView; tally: (readings: readonly Reading[]) => string } =
    $props();

  const board = new BoardView();
  // svelte-ignore state_referenced_locally (another class makes another component)
  board.watch(model, () => view);

  const running = $derived(
    board.cards.flatMap(({ summary }) => (summary?.phase === 'playing' && summary.outcome !== null ? [summary] : [])),
  );
</script>

<b>{running.length > 1 ? tally(running) : '\u00a0'}</b>
