<script lang="ts">
  import { LOCATED } from '../../shared/protocols.ts';
  import { protocolOfPuzzle, allPuzzles } from '../../shared/puzzles/puzzles.ts';
  import { route, searchOf } from '../browser/navigation.ts';
  import Part from '../parts/Part.svelte';
  import PuzzlePlay from '../puzzles/PuzzlePlay.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  const id = $derived(route.params.id);
  const atSummary = $derived(searchOf('at') === 'summary');
</script>

{#key `${id} ${atSummary}`}
  {#if id !== undefined && allPuzzles(LOCATED).includes(id)}
    <Part of={{ protocol: protocolOfPuzzle(LOCATED, id).outline.id }} name="puzzles">
      {#snippet children(kit)}<PuzzlePlay {kit} {id} {atSummary} />{/snippet}
    </Part>
  {:else}
    <NotFoundPage />
  {/if}
{/key}
