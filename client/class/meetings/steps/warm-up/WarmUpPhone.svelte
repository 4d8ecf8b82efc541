<script lang="ts">
  import { untrack } from 'svelte';
  import type { PuzzleReport } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import type { OwnWarmUp } from '#shared/class/meetings/steps/warm-up.ts';
  import type { Outline } from '#shared/engine/game/outline.ts';
  import { extraPuzzles, type PuzzleId } from '#shared/learning/puzzles/puzzles.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import { tabStorage } from '#client/platform/browser/storage.ts';
  import { m } from '#messages';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import PuzzleTask from '../../student/PuzzleTask.svelte';

  /** A student's warm-up, and further puzzles once it is solved. A different warm-up creates a new component. */
  interface Props {
    model: Pick<ClassModel, 'study' | 'request'>;
    outline: Outline;
    kit: PuzzleKit;
    warmUp: OwnWarmUp;
    /** Says whose puzzles these are, so that a reload restores the right moves. */
    owner: string;
  }
  let { model, outline, kit, warmUp, owner }: Props = $props();

  const key = untrack(() => `puzzle/${owner}/after/${warmUp.puzzle}`);
  const extras = $derived(extraPuzzles(outline, kit.model, warmUp.puzzle));
  const isSolved = $derived(warmUp.moves !== null);
  let chosen = $state(tabStorage.recall(key));
  const extra = $derived(isSolved ? extras.find((id) => id === chosen) : undefined);

  function open(id: PuzzleId): void {
    chosen = id;
    tabStorage.remember(key, id);
  }
</script>

{#snippet another(isNext: boolean)}
  {const next = $derived(extras[extras.indexOf(extra ?? '') + 1])}
  {#if isSolved && next !== undefined}
    <button class={['button', { primary: isNext }]} onclick={() => open(next)}>{m.quiz_another_puzzle()}</button>
  {/if}
{/snippet}

{#if extra === undefined}
  <PuzzleTask
    {kit}
    id={warmUp.puzzle}
    {owner}
    eyebrow={m.plan_puzzle()}
    solved={isSolved}
    send={model.study}
    report={model.study}
    share={(report: PuzzleReport) => model.request('puzzleProgress', report)}
    leave={another}
  />
{:else}
  <!-- The moves are stored apart, or a later warm-up on this puzzle would restore the win and hand it in. -->
  {#key extra}
    <PuzzleTask {kit} id={extra} owner="{owner}/extra" eyebrow={m.quiz_extra_puzzle()} leave={another} />
  {/key}
{/if}
