<script lang="ts">
  import { protocolOfPuzzle, allPuzzles } from '../../shared/puzzles/puzzles.ts';
  import { route, searchOf } from '../browser/navigation.ts';
  import WithAnyProtocol from '../parts/WithAnyProtocol.svelte';
  import { offeredProtocols } from '../protocol.ts';
  import PuzzlePlay from '../puzzles/PuzzlePlay.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  const protocols = offeredProtocols();
  const id = $derived(route.params.id);
  const atSummary = $derived(searchOf('at') === 'summary');
</script>

{#key `${id} ${atSummary}`}
  {#if id !== undefined && allPuzzles(protocols).includes(id)}
    <WithAnyProtocol of={{ protocol: protocolOfPuzzle(protocols, id).outline.id }}>
      {#snippet children({ puzzleKit: kit })}{#if kit}<PuzzlePlay {kit} {id} {atSummary} />{/if}{/snippet}
    </WithAnyProtocol>
  {:else}
    <NotFoundPage />
  {/if}
{/key}
