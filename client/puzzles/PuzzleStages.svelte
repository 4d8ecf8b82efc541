<script lang="ts">
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { progress } from '../lessons/progress.svelte.ts';
  import Icon from '../parts/Icon.svelte';
  import { changedLines } from '../parts/plan-sections.ts';
  import { puzzleTitle, scoreWords } from '../words/puzzles.ts';
  import AttackScreen from './AttackScreen.svelte';
  import Note from './Note.svelte';
  import type { PuzzleRun } from './puzzle-run.svelte.ts';
  import RepairTrial from './RepairTrial.svelte';
  import ReplayLink from './ReplayLink.svelte';
  import Screen from './Screen.svelte';
  import type { Search } from './search.svelte.ts';
  import SearchStatus from './SearchStatus.svelte';

  /** `search` runs from the puzzle's first position. It gives the par, or shows that there is no break. */
  let { run, search }: { run: PuzzleRun; search: Search } = $props();

  const { kit, id, puzzle, attempt, stage } = $derived(run);
  const { flaw } = $derived(puzzle);
  const plan = $derived(kit.planOf(puzzle));
  const words = $derived(kit.puzzleWords(id));
  const earned = $derived(flaw === null ? plan : kit.planOf(kit.model.repaired(puzzle, flaw.right)));
  const Interlude = $derived(flaw === null ? undefined : kit.interludeAfter?.(flaw.right));

  $effect(() => {
    if (stage === 'end' || stage === 'interlude')
      progress.finish(id, attempt.isWon ? { fewest: attempt.moves.length } : {});
  });
</script>

{#snippet replay()}<ReplayLink {attempt} id="puzzle-{id}" title={puzzleTitle(id)} />{/snippet}
{#snippet giveUp()}
  {@const hasTried = kit.unbreakable?.hasTried(attempt.position) ?? true}
  <button
    class={['button', { primary: hasTried }]}
    aria-disabled={!hasTried}
    onclick={() => hasTried && (run.stage = 'end')}
  >
    {m.puzzle_give_up()}
  </button>
{/snippet}

{#if stage === 'brief'}
  <Screen heading={kit.goalWords(puzzle)} code={{ plan }}>
    <p>{words.brief}</p>
    {#if progress.isDone(id)}<Note tone="good">{m.puzzle_solved()}</Note>{/if}
    {#snippet actions()}
      {#if progress.isDone(id) && (flaw === null || run.isRepaired)}
        <button class="button" onclick={() => (run.stage = 'end')}>{m.puzzle_summary()}</button>
      {/if}
      <button class="button primary main-button" onclick={() => run.begin()}>{m.puzzle_begin()}</button>
    {/snippet}
  </Screen>
{:else if stage === 'attack'}
  <AttackScreen
    {attempt}
    intro={puzzle.isImpossible && kit.unbreakable ? kit.unbreakable.howWords() : kit.howWords()}
    unaided={puzzle.isImpossible ? giveUp : undefined}
    won={{
      heading: scoreWords(attempt.spent, search.win?.length),
      stars: attempt.stars(search.win?.length),
      faulty: flaw?.line,
      words: words.why,
    }}
  >
    {#snippet onward()}
      <button class="button" onclick={() => attempt.undo(attempt.moves.length)}>{m.puzzle_restart()}</button>
      {#if !kit.hidesReplay?.(puzzle)}{@render replay()}{/if}
      <button class="button primary" onclick={() => (run.stage = flaw === null ? 'end' : 'choose')}>
        {flaw === null ? m.puzzle_continue() : m.puzzle_repair()}
      </button>
    {/snippet}
  </AttackScreen>
{:else if stage === 'choose' && flaw !== null}
  <Screen heading={words.question} code={{ plan, faulty: [flaw.line] }}>
    <ul class="stack-2">
      {#each flaw.repairs as repair (repair)}
        <li>
          <button class="button repair" onclick={() => (run.stage = { repair })}>
            {kit.repairWords(repair).text}
            {#if run.tried.includes(repair) && repair === flaw.right}
              <span class="chip soft-good"><Icon name="check" />{m.puzzle_repair_held()}</span>
            {:else if run.tried.includes(repair)}
              <span class="chip"><Icon name="close" />{m.puzzle_repair_failed()}</span>
            {/if}
          </button>
        </li>
      {/each}
    </ul>
    {#snippet actions()}
      <button class="button" onclick={() => (run.stage = 'attack')}>{m.puzzle_see_attack()}</button>
      {#if run.isRepaired}<button class="button primary" onclick={() => (run.stage = 'end')}>
          {m.puzzle_continue()}
        </button>{/if}
    {/snippet}
  </Screen>
{:else if typeof stage === 'object'}
  <RepairTrial {kit} {puzzle} attack={attempt.moves} repair={stage.repair} ondone={() => run.tested(stage.repair)} />
{:else if stage === 'interlude' && Interlude !== undefined}
  <Interlude ondone={() => (run.stage = 'end')} />
{:else}
  <Screen heading={words.earned} code={{ plan: earned, added: changedLines(plan, earned) }}>
    {#if puzzle.isImpossible}<SearchStatus {search} />
      <p>{words.takeaway}</p>
      {#if kit.unbreakable}<kit.unbreakable.Recap />{/if}
    {:else}<Note tone="good">{words.takeaway}</Note>{/if}
    <p class="wrap-2">
      {#if flaw === null}
        <button class="button" onclick={() => (run.stage = 'attack')}>{m.puzzle_keep_trying()}</button>
      {:else}
        <button class="button" onclick={() => (run.stage = 'choose')}>{m.puzzle_other_repairs()}</button>
        {#if attempt.isWon}{@render replay()}{/if}
      {/if}
    </p>
    {#snippet actions()}<NextInCourse after={id} />{/snippet}
  </Screen>
{/if}

<style>
  .repair {
    justify-content: space-between;
    width: 100%;
    min-height: 3.25rem;
    padding: var(--s-1) var(--s-3);
    font-weight: 400;
    line-height: 1.3;
    text-align: start;
  }
  .chip {
    flex: none;
  }
</style>
