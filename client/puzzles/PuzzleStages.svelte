<script lang="ts">
  import { hasPromises } from '../../shared/paxos/puzzles/plan.ts';
  import { repaired, SAME_TIME } from '../../shared/paxos/puzzles/puzzles.ts';
  import NextInCourse from '../course/NextInCourse.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { progress } from '../lessons/progress.svelte.ts';
  import Icon from '../parts/Icon.svelte';
  import { changedLines } from '../paxos/words/plan.ts';
  import { goalWords, scoreWords } from '../paxos/puzzles/words.ts';
  import { puzzleTitle } from '../words/puzzles.ts';
  import { puzzleWords, repairWords } from '../paxos/puzzles/texts.ts';
  import AttackScreen from './AttackScreen.svelte';
  import { Attempt } from './attempt.svelte.ts';
  import Note from './Note.svelte';
  import Overlap from '../paxos/puzzles/Overlap.svelte';
  import type { PuzzleRun } from './puzzle-run.svelte.ts';
  import Recap from '../paxos/puzzles/Recap.svelte';
  import RepairTrial from './RepairTrial.svelte';
  import ReplayLink from './ReplayLink.svelte';
  import Screen from './Screen.svelte';
  import type { Search } from './search.svelte.ts';
  import SearchStatus from './SearchStatus.svelte';

  /** `search` runs from the puzzle's first position. It gives the par, or shows that there is no break. */
  let { run, search }: { run: PuzzleRun; search: Search } = $props();

  const { id, puzzle, attempt, stage, detour } = $derived(run);
  const { plan, flaw } = $derived(puzzle);
  const words = $derived(puzzleWords(id));
  const earned = $derived(flaw === null ? plan : repaired(puzzle, flaw.right).plan);

  $effect(() => {
    if (stage === 'end' || stage === 'overlap')
      progress.finish(id, attempt.isWon ? { fewest: attempt.moves.length } : {});
  });

  const openDetour = (): void => void (run.detour = new Attempt(SAME_TIME));
</script>

{#snippet replay()}<ReplayLink {attempt} id="puzzle-{id}" title={puzzleTitle(id)} />{/snippet}
{#snippet giveUp()}
  {@const hasTried = attempt.position.chosen.length > 0}
  <button
    class={['button', { primary: hasTried }]}
    aria-disabled={!hasTried}
    onclick={() => hasTried && (run.stage = 'end')}
  >
    {m.puzzle_give_up()}
  </button>
{/snippet}

{#if detour !== null}
  <AttackScreen
    attempt={detour}
    intro={m.puzzle_same_time_intro()}
    won={{ heading: m.puzzle_same_time_won(), words: m.puzzle_same_time_why() }}
    onleave={() => (run.detour = null)}
  >
    {#snippet onward()}
      <button class="button primary" onclick={() => (run.detour = null)}>{m.puzzle_back()}</button>
    {/snippet}
  </AttackScreen>
{:else if stage === 'brief'}
  <Screen heading={goalWords(puzzle.goal)} code={{ plan }}>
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
    intro={flaw === null ? m.puzzle_paxos_how() : m.puzzle_how()}
    unaided={flaw === null ? giveUp : undefined}
    won={{ heading: scoreWords(attempt.moves.length, search.win?.length), faulty: flaw?.line, words: words.why }}
    onunmatched={openDetour}
  >
    {#snippet onward()}
      <button class="button" onclick={() => attempt.undo(attempt.moves.length)}>{m.puzzle_restart()}</button>
      <!-- The referee's verdict on an earlier plan would give the repair away. -->
      {#if hasPromises(plan)}{@render replay()}{/if}
      <button class="button primary" onclick={() => (run.stage = 'choose')}>{m.puzzle_repair()}</button>
    {/snippet}
  </AttackScreen>
{:else if stage === 'choose' && flaw !== null}
  <Screen heading={words.question} code={{ plan, faulty: [flaw.line] }}>
    <ul class="stack-2">
      {#each flaw.repairs as repair (repair)}
        <li>
          <button class="button repair" onclick={() => (run.stage = { repair })}>
            {repairWords(repair).text}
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
  <RepairTrial {puzzle} attack={attempt.moves} repair={stage.repair} ondone={() => run.tested(stage.repair)} />
{:else if stage === 'overlap'}
  <Overlap ondone={() => (run.stage = 'end')} />
{:else}
  <Screen heading={words.earned} code={{ plan: earned, added: changedLines(plan, earned) }}>
    {#if flaw === null}<SearchStatus {search} />
      <p>{words.takeaway}</p>
      <Recap />
    {:else}<Note tone="good">{words.takeaway}</Note>{/if}
    <p class="wrap-2">
      {#if flaw === null}
        <button class="button" onclick={() => (run.stage = 'attack')}>{m.puzzle_keep_trying()}</button>
        <button class="button" onclick={openDetour}>{m.puzzle_same_time_open()}</button>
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
