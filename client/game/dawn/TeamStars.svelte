<script lang="ts">
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import Star from '../../ui/parts/Star.svelte';
  import type { GameSummary } from '../../replay/viewer/summary.ts';

  let { stars }: { stars: GameSummary['stars'] } = $props();

  const cast = useCast();
  const all = $derived(Object.values(stars));
  const count = $derived(all.filter(({ earned }) => earned).length);
</script>

<ul class={{ perfect: count === all.length }} aria-label={m.dawn_stars({ count, most: all.length })}>
  {#each all as { earned, label, miss }, i (i)}
    <li class="row-2">
      <Star {earned} order={i} />
      <p class="breaks">
        {#if earned}<b>{label}</b>{:else}<span class="muted">{cast.sentence(miss)}</span>{/if}
      </p>
    </li>
  {/each}
</ul>

<style>
  ul {
    --star: 2.125rem;
    display: grid;
    gap: var(--s-1);
    /* A star that flies in must not widen the page. */
    overflow-x: clip;
  }
  li {
    line-height: 1.25;
  }
  b {
    margin-right: var(--s-1);
    font: 700 var(--text-3) / 1.2 var(--font-display);
  }
  .perfect {
    --star: 3.5rem;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    column-gap: var(--s-3);
    text-align: center;
  }
  .perfect li {
    flex-direction: column;
    gap: 0;
  }
  .perfect b {
    margin: 0;
    font-size: var(--text-2);
  }
</style>
