<script lang="ts">
  import { Dice } from '#shared/engine/game/dice.ts';
  import type { PlanFlaw } from '#shared/learning/puzzles/part.ts';
  import { m } from '#messages';
  import PlanEditor from './PlanEditor.svelte';
  import type { PuzzleRun } from './puzzle-run.svelte.ts';
  import Screen from './Screen.svelte';
  import { conceptOfPuzzle } from '#shared/learning/questions/concepts.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { progress } from '../progress/progress.svelte.ts';

  /** The student rewrites the faulty line. Each choice is what that line says in a repaired plan. */
  let { run, flaw }: { run: PuzzleRun; flaw: PlanFlaw } = $props();

  const { kit, id, puzzle } = $derived(run);
  const choices = $derived(
    new Dice(`${id}/repairs`).shuffled(flaw.repairs).map((repair) => {
      const lines = kit.planOf(kit.model.repaired(puzzle, repair)).flatMap((section) => section.lines);
      const result = repair === flaw.right ? m.puzzle_repair_held() : m.puzzle_repair_failed();
      return {
        id: repair,
        text: lines.find((line) => line.id === flaw.line)?.text ?? '',
        note: run.tried.includes(repair) ? result : undefined,
      };
    }),
  );

  const protocols = offeredProtocols();

  /** Practice counts a repair that is right at once. Trying a wrong one is exploring, and isn't a miss. */
  function pick(repair: string): void {
    const concept = conceptOfPuzzle(protocols, id);
    const isFirst = run.tried.length === 0 && !progress.isDone(id);
    if (concept !== undefined && repair === flaw.right && isFirst) progress.answered(concept, true);
    run.pick(repair);
  }
</script>

<Screen heading={m.puzzle_rewrite()}>
  <p>{kit.puzzleWords(id).question}</p>
  <PlanEditor
    plan={kit.planOf(puzzle)}
    choices={{ [flaw.line]: choices }}
    faulty={[flaw.line]}
    onpick={(_, repair) => pick(repair)}
  />
  {#snippet actions()}
    <button class="button" onclick={() => run.showAttack()}>{m.puzzle_see_attack()}</button>
    {#if run.isRepaired}
      <button class="button primary" onclick={() => run.finish()}>{m.puzzle_continue()}</button>
    {/if}
  {/snippet}
</Screen>
