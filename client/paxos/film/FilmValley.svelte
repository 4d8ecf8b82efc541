<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import FilmScene from './FilmScene.svelte';

  /** Sizes the film's picture to fill its container. */
  let picture: Omit<ComponentProps<typeof FilmScene>, 'frame'> = $props();

  let width = $state(0);
  let height = $state(0);

  const frame = $derived({ width: width || 390, height: Math.max(height, 300) });
</script>

<div class="valley" bind:clientWidth={width} bind:clientHeight={height}>
  <svg viewBox="0 0 {frame.width} {frame.height}" role="img" aria-label={m.film_label()}>
    <FilmScene {...picture} {frame} />
  </svg>
</div>

<style>
  .valley {
    position: relative;
    overflow: hidden;
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
</style>
