<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import FilmScene from './FilmScene.svelte';

  /** A frame of the film with its caption below, as README.md shows it. */
  let { words, ...picture }: ComponentProps<typeof FilmScene> & { words: string } = $props();

  const { width, height } = $derived(picture.frame);
</script>

<FilmScene {...picture} />
<text x={width / 2} y={height + 20}>{words}</text>

<style>
  text {
    fill: var(--ink);
    font: 600 18px var(--font-body);
    text-anchor: middle;
  }
</style>
