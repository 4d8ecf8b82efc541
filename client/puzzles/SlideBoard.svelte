<script lang="ts">
  import type { Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import PuzzleBoard from './PuzzleBoard.svelte';
  import type { Scene } from './scene.ts';

  /** Plays scenes in turn on a phone's board, enlarged to fill its place on a slide. `children` gets the scene's index. */
  let { scenes, children }: { scenes: readonly Scene[]; children?: Snippet<[number]> } = $props();

  const MOVE_MS = 2500;

  const last = $derived(scenes.length - 1);
  let at = $derived(prefersReducedMotion.current ? last : 0);
  const scene = $derived(scenes[at]);

  $effect(() => {
    if (at === last) return undefined;
    const timer = setTimeout(() => (at += 1), MOVE_MS);
    return () => clearTimeout(timer);
  });

  const size = $state({ width: 0, height: 0, board: 0 });
  const scale = $derived(size.width / size.board || 1);
</script>

<div class="stage" bind:clientWidth={size.width} bind:clientHeight={size.height}>
  <div style:height="{size.height / scale}px" style:scale bind:clientWidth={size.board}>
    {#if scene}<PuzzleBoard {scene} />{/if}
  </div>
</div>
{@render children?.(at)}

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
