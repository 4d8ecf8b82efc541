<script lang="ts">
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { GameSummary } from '../../replay/viewer/summary.ts';

  let { beats }: Pick<GameSummary, 'beats'> = $props();

  const uid = $props.id();
  const cast = useCast();
</script>

{#if beats.length > 0}
  <section class="stack-2" aria-labelledby={uid}>
    <h3 class="heading-4" id={uid}>{m.dawn_points()}</h3>
    <ol class="stack-1">
      {#each beats as { words, tone }, i (i)}<li class={['breaks', tone]}>{cast.sentence(words)}</li>{/each}
    </ol>
  </section>
{/if}

<style>
  ol {
    padding-left: 1.8rem;
    list-style: decimal;
  }
  .captured {
    color: var(--captured);
  }
  .chosen {
    font-weight: 700;
  }
</style>
