<script lang="ts" module>
  import { classPuzzlesOf } from '../../../shared/learning/puzzles/puzzles.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { Attempt } from '../../learning/puzzles/attempt.svelte.ts';
  import FilmScreen from '../../learning/puzzles/FilmScreen.svelte';
  import Note from '../../learning/puzzles/Note.svelte';
  import { puzzleTitle } from '../../ui/words/by-id.ts';
  import type { DashboardProps, ProjectorProps, StepInfo, EditorProps } from './step-views.ts';

  export const info: StepInfo<'warm-up'> = {
    about: m.plan_about_warm_up,
    summary: () => m.plan_warm_up_words(),
    blank: () => ({ kind: 'warm-up', minutes: 5 }),
    name: ({ puzzle }) => puzzle && puzzleTitle(puzzle),
    start: m.plan_next_warm_up,
    backWarning: ({ view }) => (view.warmUp.solved > 0 ? m.plan_back_warm_up() : ''),
  };

  export { editor, projector };
</script>

<script lang="ts">
  let { model, view, protocol }: DashboardProps<'warm-up'> = $props();

  const { warmUp } = $derived(view);
</script>

<section class="card stack-3 pad-4" aria-labelledby="warm-up-heading">
  <h2 class="heading-5" id="warm-up-heading">{puzzleTitle(warmUp.puzzle)}</h2>
  <p class="bold">{m.quiz_solved({ count: warmUp.solved, all: view.students.length })}</p>
  <p class="readable muted">{protocol.puzzleKit?.puzzleWords(warmUp.puzzle).why}</p>
  <p>
    <button
      class="button"
      disabled={warmUp.solved === 0 && warmUp.shown === null}
      onclick={() => void model.teach({ type: 'show-solution', on: warmUp.shown === null })}
    >
      {warmUp.shown === null ? m.quiz_show_solution() : m.quiz_hide_solution()}
    </button>
  </p>
</section>

{#snippet editor({ protocol, step: { puzzle, ...step }, onchange }: EditorProps<'warm-up'>)}
  <label class="stack-1">
    <span class="muted small">{m.plan_puzzle()}</span>
    <select
      class="select wide-select"
      value={puzzle ?? ''}
      onchange={({ currentTarget: { value } }) => onchange(value === '' ? step : { ...step, puzzle: value })}
    >
      <option value="">{m.plan_puzzle_next()}</option>
      {#each classPuzzlesOf(protocol.outline) as id (id)}<option value={id}>{puzzleTitle(id)}</option>{/each}
    </select>
  </label>
{/snippet}

<!-- How many have solved the warm-up. When the instructor asks for it, a student's solution plays instead. -->
{#snippet projector({ view, protocol, step }: ProjectorProps<'warm-up'>)}
  {@const kit = protocol.puzzleKit}
  {#if kit !== undefined}
    {@const id = view.warmUp.puzzle}
    {@const puzzle = kit.model.puzzle(id)}
    {@const { solved, shown } = view.warmUp}
    {@const all = view.students.length}
    <!-- A string, so that the film doesn't restart whenever the view changes. -->
    {@const moves = shown?.moves.join(' ') ?? ''}
    {#if shown === null}
      <div class="alone">
        <div class="count">
          <h1>{info.name?.(step) ?? m.plan_warm_up()}</h1>
          <p role="status">{m.quiz_solved({ count: solved, all })}</p>
          <div class="bar" aria-hidden="true"><div style:width="{(100 * solved) / Math.max(1, all)}%"></div></div>
        </div>
        <div class="brief">
          <p>{kit.puzzleWords(id).brief}</p>
          <p class="bold">{m.puzzle_goal()} {kit.taskWords(id)}</p>
        </div>
      </div>
    {:else}
      <div class="film">
        <h1 class="hidden">{info.name?.(step) ?? m.plan_warm_up()}</h1>
        <FilmScreen
          {kit}
          task={kit.taskWords(id)}
          heading={m.quiz_solution_by({ name: shown.name ?? m.room_nameless() })}
          setup={puzzle}
          positions={Attempt.after(kit, puzzle, moves.split(' ')).positions}
          from={kit.model.prologue?.(puzzle).length ?? 0}
        >
          {#snippet verdict()}<Note tone="good">{kit.puzzleWords(id).why}</Note>{/snippet}
          {#snippet onward()}{/snippet}
        </FilmScreen>
      </div>
    {/if}
  {/if}
{/snippet}

<style>
  .alone {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: center;
    gap: 5vw;
    min-height: 0;
    padding: 3vh 5vw;
  }
  .count {
    display: grid;
    gap: 4vh;
  }
  h1 {
    font: 700 min(8vh, 4.5vw) / 1.15 var(--font-display);
  }
  .count p {
    font-size: min(5vh, 3vw);
  }
  .bar {
    border: 2px solid var(--ink);
  }
  .bar div {
    height: 4vh;
    background: var(--ink);
  }
  .brief {
    display: grid;
    gap: 3vh;
    font-size: min(4vh, 2.3vw);
    line-height: 1.35;
  }
  .film {
    min-height: 0;
    overflow: auto;
  }
  /* Nobody scrolls a projector, so a long plan gets half the width, and the controls make way for the caption. */
  @media (min-width: 60rem) {
    .film > :global(.screen.planned) {
      --plan-size: var(--text-1);
      --board-size: var(--text-1);
      grid-template-columns: repeat(2, minmax(0, 1fr));
      max-width: 90rem;
      height: 100%;
    }
    .film :global(.screen.planned > .board) {
      min-height: 60vh;
    }
    .film :global(.screen.planned > .actions) {
      grid-area: 3 / 1 / 5;
    }
  }
</style>
