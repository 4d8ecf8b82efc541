<script lang="ts">
  import PuzzleBoard from './PuzzleBoard.svelte';
  import type { OwnBoardPosition, Controls, BoardPosition } from './board-position.ts';

  /** Draws any protocol's scene, on the shared `PuzzleBoard` or on the scene's own board component. */
  let { picture, ...play }: Controls & { picture: BoardPosition | OwnBoardPosition } = $props();
</script>

{#if 'Board' in picture}<picture.Board view={picture.view} {...play} />{:else}<PuzzleBoard {picture} {...play} />{/if}
