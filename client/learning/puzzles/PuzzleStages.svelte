<script lang="ts">
  import { protocolOfPuzzle } from '#shared/learning/puzzles/puzzles.ts';
  import { conceptOfPuzzle } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import { progress } from '../progress/progress.svelte.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { puzzleTitle } from '../../ui/words/by-id.ts';
  import { scoreWords } from '../../ui/words/puzzles.ts';
  import { sentences } from '../../ui/words/text.ts';
  import AttackScreen from './AttackScreen.svelte';
  import FilmScreen from './FilmScreen.svelte';
  import type { PuzzleRun } from './puzzle-run.svelte.ts';
  import PuzzleSummary from './PuzzleSummary.svelte';
  import RepairChoice from './RepairChoice.svelte';
  import RepairPrediction from './RepairPrediction.svelte';
  import RepairTrial from './RepairTrial.svelte';
  import ReplayLink from './ReplayLink.svelte';
  import type { PuzzleSearch } from './search.svelte.ts';

  /** `search` runs from the puzzle's first position. It finds the shortest win, which sets the par. */
  let { run, search }: { run: PuzzleRun; search: PuzzleSearch } = $props();

  const { kit, id, puzzle, attempt, stage, rule } = $derived(run);
  const { flaw } = $derived(puzzle);
  const words = $derived(kit.puzzleWords(id));
  const protocols = offeredProtocols();
  const { outline } = $derived(protocolOfPuzzle(protocols, id));
  const knowsMoves = $derived(outline.puzzles?.some((one) => progress.isDone(one)));
  const Discovery = $derived(flaw && kit.discoveryOf?.(flaw.right));

  /** Practice counts only an answer that is right at once, in an unfinished puzzle. A wrong one is exploring. */
  let hasAnswered = false;
  function onanswer(isRight: boolean): void {
    const concept = conceptOfPuzzle(protocols, id);
    if (concept !== undefined && isRight && !hasAnswered && !progress.isDone(id)) progress.answered(concept, true);
    hasAnswered = true;
    if (isRight) run.finish();
  }

  /** True once the student has been through a discovery that leads to a choice of repairs. */
  let hasDiscovered = $state(false);
</script>

{#snippet repair()}
  <button class="button primary" onclick={() => (run.stage = 'choose')}>{m.puzzle_repair()}</button>
{/snippet}

{#if puzzle.isImpossible && kit.Impossible}
  <kit.Impossible {kit} />
{:else if stage === 'old-attack'}
  <FilmScreen
    {kit}
    {rule}
    heading={m.puzzle_old_attack()}
    setup={puzzle}
    positions={kit.model.positionsOf(puzzle, run.attack)}
    intro={words.brief}
    waits
  >
    {#snippet verdict()}{words.why}{/snippet}
    {#snippet onward()}
      <button class="button" onclick={() => run.begin()}>{m.puzzle_by_hand()}</button>
      {@render repair()}
    {/snippet}
  </FilmScreen>
{:else if stage === 'attack'}
  <AttackScreen
    {attempt}
    {rule}
    task={kit.taskWords(id, attempt.position)}
    intro={sentences([words.headStart ?? words.brief, !knowsMoves && kit.howWords()])}
    firstHint={words.hint}
    looksBack={kit.hasLongPrologue?.(id) === true && !run.isScored}
    won={{
      heading: scoreWords(attempt.spent, attempt.par(search.win?.length), attempt.isAided),
      stars: attempt.stars(search.win?.length),
      faulty: flaw?.line,
      words: words.why,
    }}
  >
    {#snippet onward()}
      <button class="button" onclick={() => run.begin()}>{m.puzzle_restart()}</button>
      {#if !kit.hidesReplay?.(puzzle)}<ReplayLink {attempt} id="puzzle-{id}" title={puzzleTitle(id)} />{/if}
      {@render repair()}
    {/snippet}
  </AttackScreen>
{:else if stage === 'choose' && Discovery && flaw?.repairs.length === 1}
  <Discovery attack={run.attack} {onanswer} />
{:else if stage === 'choose' && Discovery && !hasDiscovered && run.tried.length === 0}
  <Discovery attack={run.attack} onanswer={(isRight) => (hasDiscovered = isRight)} />
{:else if stage === 'choose' && flaw !== null}
  <RepairChoice {run} {flaw} />
{:else if typeof stage === 'object' && stage.step === 'predict'}
  <RepairPrediction {run} repair={stage.repair} />
{:else if typeof stage === 'object'}
  <RepairTrial {run} repair={stage.repair} />
{:else if stage === 'interlude' && run.Interlude !== undefined}
  <run.Interlude><NextInCourse after={id} /></run.Interlude>
{:else if flaw !== null}
  <PuzzleSummary {run} {flaw} />
{/if}
