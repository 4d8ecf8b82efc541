<script lang="ts">
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { GameAnalysis } from './analysis.svelte.ts';

  let { analysis }: { analysis: GameAnalysis } = $props();

  const cast = useCast();
  const games = $derived(analysis.isEmptyBoard ? analysis.lines : [analysis.played, ...analysis.lines]);
</script>

{#if games.length > 1}
  <select
    class="select screen-only"
    aria-label={m.line_pick()}
    bind:value={() => analysis.game, (game: GameAnalysis['game']) => analysis.switchTo(game)}
  >
    {#each games as game (game)}
      <option value={game}>{analysis.nameOf(game, cast)}{analysis.hidesFuture ? '' : ` · ${game.result(cast)}`}</option>
    {/each}
  </select>
{/if}

<style>
  select {
    width: 100%;
    min-width: 0;
    max-width: 16.5rem;
    text-overflow: ellipsis;
  }
</style>
