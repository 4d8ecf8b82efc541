<script lang="ts">
  import PositionBoard from './PositionBoard.svelte';
  import type { OwnBoardPosition, BoardPosition } from './board-position.ts';

  /** A phone's board, enlarged to fill its place on a slide. */
  let { picture }: { picture: BoardPosition | OwnBoardPosition } = $props();

  const size = $state({ width: 0, height: 0, board: 0 });
  const scale = $derived(size.width / size.board || 1);
</script>

<!-- The slide tells each move in words, so the board’s own changes aren’t announced. -->
<div class="stage" aria-live="off" bind:clientWidth={size.width} bind:clientHeight={size.height}>
  <div style:height="{size.height / scale}px" style:scale bind:clientWidth={size.board}>
    <PositionBoard {picture} />
  </div>
</div>

<style>
  .stage {
    position: relative;
    min-height: var(--stage-height, 0);
  }
  .stage > div {
    --board-size: 0.8125rem;
    position: absolute;
    display: grid;
    width: var(--stage-width, 24rem);
    font-size: var(--text-2);
    transform-origin: 0 0;
  }
</style>
