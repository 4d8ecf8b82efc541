<script lang="ts">
  import type { FilmView, Origin } from '#shared/class/meetings/discussion/discussion.ts';
  import { m } from '#messages';
  import Later from '#client/ui/parts/Later.svelte';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import NightFilm from './NightFilm.svelte';
  import { isPutRight } from './shots.ts';

  /** The game under discussion, as the projector shows it. It has seats and no names, and fills its container. */
  interface Props {
    model: ClassModel;
    film: FilmView;
    /** Null while the answer is hidden. */
    origin: Omit<Origin, 'students'> | null;
  }
  let { model, film, origin }: Props = $props();

  /** The film is laid out at this height and then scaled up, so that it can be read from the back of the room. */
  const HEIGHT = 600;

  const size = $state({ width: 0, height: 0 });
  const scale = $derived(size.height / HEIGHT || 1);
</script>

<div class="screen" bind:clientWidth={size.width} bind:clientHeight={size.height}>
  <h1 class="hidden">{m.discuss_played()}</h1>
  <div style:width="{size.width / scale}px" style:height="{HEIGHT}px" style:scale style:transform-origin="0 0">
    {#key film.session}
      {#if origin !== null && isPutRight(film)}
        <Later part={() => import('./GamePutRight.svelte')}>
          {#snippet children(GamePutRight)}<GamePutRight {model} {origin} />{/snippet}
        </Later>
      {:else}
        <NightFilm {model} {film} {origin} />
      {/if}
    {/key}
  </div>
</div>

<style>
  .screen {
    min-height: 0;
    contain: strict;
  }
</style>
