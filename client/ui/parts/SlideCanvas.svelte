<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A slide is laid out at one size and scaled to fit, so that a preview is exact. The scale is 0 while it is hidden. */
  let { preview = false, children }: { preview?: boolean; children: Snippet<[scale: number]> } = $props();

  const WIDTH = 1280;
  const HEIGHT = 720;
  const TEXT = 32;

  let width = $state(0);
  let height = $state(0);
  const scale = $derived(Math.min(width / WIDTH, height / HEIGHT));
</script>

<div class={['frame', { preview }]} bind:clientWidth={width} bind:clientHeight={height}>
  <div class="canvas" style:width="{WIDTH}px" style:height="{HEIGHT}px" style:font-size="{TEXT}px" style:scale>
    {@render children(scale)}
  </div>
</div>

<style>
  .frame {
    position: relative;
    overflow: hidden;
    background: var(--paper);
  }
  .preview {
    aspect-ratio: 16 / 9;
    border: 1px solid var(--line);
  }
  .canvas {
    position: absolute;
    top: 50%;
    left: 50%;
    translate: -50% -50%;
  }
</style>
