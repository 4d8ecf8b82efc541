<script lang="ts">
  import { protocolOfPuzzle, allPuzzles } from '../../shared/puzzles/puzzles.ts';
  import { route, searchOf } from '../browser/navigation.ts';
  import WithProtocol from '../parts/WithProtocol.svelte';
  import { offeredProtocols } from '../protocol.ts';
  import PuzzlePlay from '../puzzles/PuzzlePlay.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  const protocols = offeredProtocols();
  const id = $derived(route.params.id);
  const atSummary = $derived(searchOf('at') === 'summary');
</script>

{#key `${id} ${atSummary}`}
  {#if id !== undefined && allPuzzles(protocols).includes(id)}
    <WithProtocol of={{ protocol: protocolOfPuzzle(protocols, id).outline.id }} full>
      {#snippet children({ puzzleKit: kit })}{#if kit}<PuzzlePlay {kit} {id} {atSummary} />{/if}{/snippet}
    </WithProtocol>
  {:else}
    <NotFoundPage />
  {/if}
{/key}
