<script lang="ts">
  import type { GameResult } from '#shared/class/meetings/rooms/game-result.ts';
  import { m } from '#messages';

  /** How a meeting's games ended: a tile for each, or a bar if there are many. The words below are the key to the colours. */
  let { counts }: { counts: Readonly<Record<GameResult, number>> } = $props();

  const RESULTS = ['agreed', 'failed', 'broken'] as const;
  const MAX_TILES = 24;

  const shown = $derived(RESULTS.filter((result) => counts[result] > 0));
  const hasTiles = $derived(counts.agreed + counts.failed + counts.broken <= MAX_TILES);
</script>

<span class="stack-1">
  <span class={['games', { hasTiles }]} aria-hidden="true">
    {#each shown as result (result)}
      {#each { length: hasTiles ? counts[result] : 1 } as _, i (i)}
        <i class={result} style:flex-grow={hasTiles ? 1 : counts[result]}></i>
      {/each}
    {/each}
  </span>
  <span class="key small muted">
    {#each shown as result (result)}
      <span><i class={result}></i>{m.meetings_games_ended({ count: counts[result], result })}</span>
    {/each}
  </span>
</span>

<style>
  .games {
    display: flex;
    gap: 2px;
    max-width: 15rem;
    height: 1.125rem;
  }
  i {
    min-width: 3px;
    border-radius: 2px;
    forced-color-adjust: none;
  }
  .hasTiles i {
    max-width: 0.75rem;
  }
  .key {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s-2);
    line-height: 1.2;
  }
  .key i {
    display: inline-block;
    width: 0.6em;
    height: 0.6em;
    margin-inline-end: 3px;
  }
  .agreed {
    background: var(--chosen);
  }
  .failed {
    background: var(--on-valley-2);
  }
  .broken {
    background: var(--violation);
  }
</style>
