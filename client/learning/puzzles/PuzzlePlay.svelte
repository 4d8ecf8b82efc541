<script lang="ts">
  import { untrack } from 'svelte';
  import { protocolOfPuzzle, type PuzzleId } from '#shared/learning/puzzles/puzzles.ts';
  import { m } from '#messages';
  import { progress } from '../progress/progress.svelte.ts';
  import { provideCast } from '../../ui/parts/cast.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { puzzleTitle } from '../../ui/words/by-id.ts';
  import type { PuzzleKit } from './kit.ts';
  import { PuzzleRun } from './puzzle-run.svelte.ts';
  import PuzzleFrame from './PuzzleFrame.svelte';
  import PuzzleStages from './PuzzleStages.svelte';
  import { PuzzleSearch } from './search.svelte.ts';

  /** One puzzle, from its brief to its summary. A different puzzle creates a new component. */
  let { kit, id, atSummary }: { kit: PuzzleKit; id: PuzzleId; atSummary: boolean } = $props();

  const protocols = offeredProtocols();
  const { outline } = $derived(protocolOfPuzzle(protocols, id));
  provideCast(() => ({ protocol: outline.id }));

  const run = untrack(() => new PuzzleRun(kit, id, atSummary));
  $effect(() => run.save());

  const search = new PuzzleSearch(run.kit);
  $effect(() => search.start(run.puzzle));

  // Storing stars marks a puzzle as done, so those of a first win wait until the plan is repaired.
  const isDone = $derived(progress.isDone(id));
  $effect(() => {
    if (isDone && run.attempt.isWon) progress.finish(id, { stars: run.attempt.stars(search.win?.length) });
  });

  const score = $derived.by(() => {
    const par = run.attempt.par(search.win?.length);
    if (run.stage !== 'attack' || !run.isScored || run.puzzle.isImpossible) return '';
    const count = run.attempt.spent;
    return par === undefined ? m.puzzle_moves({ count }) : m.puzzle_moves_par({ count, par });
  });
</script>

<PuzzleFrame {id} title={puzzleTitle(id)} {score}><PuzzleStages {run} {search} /></PuzzleFrame>
