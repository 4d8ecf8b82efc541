<script lang="ts">
  import { onMount } from 'svelte';
  import { contourPath, hillFootPath, HACHURE_SCALE, hachures, outline, type Point } from './hill.ts';

  /** Draws a hill. Corners run clockwise. `low`: the hill is too flat for a contour line. */
  let { corners, seed, low = false }: { corners: readonly Point[]; seed: number; low?: boolean } = $props();

  /** The strokes take longer to draw than the rest of the page. Drawing row by row keeps the page responsive. */
  let rows = $state(0);
  const ROWS = 4;
  onMount(() => {
    const drawing = setInterval(() => {
      rows += 1;
      if (rows === ROWS) clearInterval(drawing);
    });
    return () => clearInterval(drawing);
  });

  const transform = `scale(${HACHURE_SCALE})`;
  const around = $derived(outline(corners, 5));
  const slope = $derived(outline(corners, 7));
</script>

{#if rows > 0}<path class="around" {transform} d={hachures(around, -26, 24, 0.9, seed)} />{/if}
<path class="hill" d={hillFootPath(corners)} />
{#if rows > 1}<path class="hachures" {transform} d={hachures(around, 3, 20, 1.4, seed + 1)} />{/if}
{#if rows > 2}<path class="hachures" {transform} d={hachures(slope, 27, 19, 1.4, seed + 2)} />{/if}
{#if rows > 3}
  <path class="hachures" {transform} d={hachures(slope, 50, 15, 1.2, seed + 3)} />
  {#if !low}<path class="contour" d={contourPath(around, 84)} />{/if}
{/if}

<style>
  .around {
    fill: var(--valley-line);
    opacity: 0.7;
  }
  .hill {
    fill: var(--paper);
  }
  .hachures {
    fill: var(--ink);
    opacity: 0.78;
  }
  .contour {
    fill: none;
    stroke: var(--ink);
    stroke-width: 0.7;
    opacity: 0.3;
  }
</style>
