<script lang="ts">
  import { untrack } from 'svelte';
  import { isPuzzleId } from '../../shared/paxos/puzzles/puzzles.ts';
  import { route } from '../browser/navigation.ts';
  import { m } from '../i18n/generated/messages.js';
  import { PuzzleRun } from '../puzzles/puzzle-run.svelte.ts';
  import PuzzleFrame from '../puzzles/PuzzleFrame.svelte';
  import PuzzleStages from '../puzzles/PuzzleStages.svelte';
  import { Search } from '../puzzles/search.svelte.ts';
  import { puzzleTitle } from '../words/puzzles.ts';
  import NotFoundPage from './NotFoundPage.svelte';

  const id = $derived(route.params.id);
  const run = $derived(isPuzzleId(id) ? untrack(() => new PuzzleRun(id)) : null);

  $effect(() => run?.save());

  const search = new Search();
  $effect(() => (run === null ? undefined : search.start(run.puzzle)));

  const score = $derived.by(() => {
    const par = search.win?.length;
    if (run?.stage !== 'attack' || run.detour !== null)
      return run?.stage === 'brief' && par ? m.puzzle_par({ par }) : '';
    const count = run.attempt.moves.length;
    return par === undefined ? m.puzzle_moves({ count }) : m.puzzle_moves_par({ count, par });
  });
</script>

{#if run === null}
  <NotFoundPage />
{:else}
  <PuzzleFrame title={puzzleTitle(run.id)} {score}>
    {#key run}<PuzzleStages {run} {search} />{/key}
  </PuzzleFrame>
{/if}
