<script lang="ts">
  import PuzzleBoard from './PuzzleBoard.svelte';
  import type { Scene } from './scene.ts';

  /** A phone's board, enlarged to fill its place on a slide. */
  let { scene }: { scene: Scene } = $props();

  const size = $state({ width: 0, height: 0, board: 0 });
  const scale = $derived(size.width / size.board || 1);
</script>

<div class="stage" bind:clientWidth={size.width} bind:clientHeight={size.height}>
  <div style:height="{size.height / scale}px" style:scale bind:clientWidth={size.board}>
    <PuzzleBoard {scene} />
  </div>
</div>

<style>
  .stage {
    position: relative;
  }
  .stage > div {
    --board-size: 0.8125rem;
    position: absolute;
    display: grid;
    width: 24rem;
    font-size: var(--text-2);
    transform-origin: 0 0;
  }
</style>
