<script lang="ts">
  import type { ShownAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import { m } from '#messages';
  import PositionBoard from '#client/learning/puzzles/PositionBoard.svelte';
  import PlanCard from '#client/ui/parts/PlanCard.svelte';
  import Fitted from '#client/ui/parts/Fitted.svelte';
  import { attemptFrameOf, shownAttemptTitle } from './attempt-frame.ts';
  import { sentenceGap, sentences } from '#client/ui/words/text.ts';

  /** An attempt on the projector, beside the plan that it attacks. It never says whose it is. */
  let { kit, id, attempt }: { kit: PuzzleKit; id: string; attempt: ShownAttempt } = $props();

  const { puzzle, positions, picture, at, count, words, isWon } = $derived(attemptFrameOf(kit, id, attempt));
</script>

<div class="attempt">
  <header>
    <h1>{shownAttemptTitle(attempt)}</h1>
    <p>{sentences([m.puzzle_goal(), kit.taskWords(id)])}</p>
  </header>
  <Fitted reflows>
    <PlanCard plan={kit.planOf(puzzle, positions)} active={[puzzle.flaw?.line ?? '']} folded={false} />
  </Fitted>
  <Fitted reflows={false}><PositionBoard {picture} /></Fitted>
  <div class="caption" role="status">
    <b class="count">{count}</b>
    <p>
      {words}{sentenceGap()}{#if isWon}
        <b>{kit.puzzleWords(id).why}</b>
      {:else if at === attempt.moves.length}
        <b>{m.attempts_unfinished()}</b>
      {/if}
    </p>
  </div>
</div>

<style>
  .attempt {
    --board-size: 13px;
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / repeat(2, minmax(0, 1fr));
    gap: 1vh 2vw;
    min-height: 0;
    padding: 4vh 3vw 1vh;
    font-size: min(2.8vh, 1.75vw);
    line-height: 1.3;
  }
  header,
  .caption {
    display: flex;
    grid-column: 1 / -1;
    align-items: baseline;
    gap: 1.5em;
  }
  h1 {
    flex: none;
    font: 700 1.65em / 1.15 var(--font-display);
  }
  /* Room for three lines, so that the board keeps its size from move to move. */
  .caption {
    min-height: 3.9em;
  }
  .count {
    flex: none;
  }
</style>
