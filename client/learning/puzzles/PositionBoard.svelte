<script lang="ts">
  import PuzzleBoard from './PuzzleBoard.svelte';
  import type { OwnBoardPosition, Controls, BoardPosition } from './board-position.ts';

  /** Draws any protocol's scene, on the shared `PuzzleBoard` or on the scene's own board component. */
  let { scene, ...play }: Controls & { scene: BoardPosition | OwnBoardPosition } = $props();
</script>

{#if 'Board' in scene}<scene.Board view={scene.view} {...play} />{:else}<PuzzleBoard {scene} {...play} />{/if}
