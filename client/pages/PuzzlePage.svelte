<script lang="ts">
  import { protocolOfPuzzle, allPuzzles } from '#shared/learning/puzzles/puzzles.ts';
  import { bestLoadedBundle } from '../platform/browser/lazy.svelte.ts';
  import { route, queryParam } from '../platform/browser/navigation.ts';
  import Later from '../ui/parts/Later.svelte';
  import { offeredProtocols, type PuzzleParts } from '../protocol.ts';
  import PuzzlePlay from '../learning/puzzles/PuzzlePlay.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  const protocols = offeredProtocols();
  const id = $derived(route.params.id);
  const atSummary = $derived(queryParam('at') === 'summary');
</script>

{#key `${id} ${atSummary}`}
  {#if id !== undefined && allPuzzles(protocols).includes(id)}
    {const { full, puzzleParts } = $derived(protocolOfPuzzle(protocols, id))}
    {const bundle = $derived(bestLoadedBundle<PuzzleParts>(full, puzzleParts))}
    {#if bundle.value?.puzzleKit}
      <PuzzlePlay kit={bundle.value.puzzleKit} {id} {atSummary} />
    {:else}
      <Later part={async () => ({ default: await bundle.load() })} />
    {/if}
  {:else}
    <NotFoundPage />
  {/if}
{/key}
