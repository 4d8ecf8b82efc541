<script lang="ts">
  import PuzzleBoard from './PuzzleBoard.svelte';
  import type { OwnScene, Controls, BoardScene } from './scene.ts';

  /** Draws any protocol's scene, on the shared `PuzzleBoard` or on the scene's own board component. */
  let { scene, ...play }: Controls & { scene: BoardScene | OwnScene } = $props();
</script>

{#if 'Board' in scene}<scene.Board view={scene.view} {...play} />{:else}<PuzzleBoard {scene} {...play} />{/if}
