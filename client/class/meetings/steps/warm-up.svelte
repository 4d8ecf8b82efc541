<script lang="ts" module>
  import { classPuzzlesOf } from '#shared/learning/puzzles/puzzles.ts';
  import { m } from '#messages';
  import { puzzleTitle } from '#client/ui/words/by-id.ts';
  import type { StepContext, StepPanelProps, StepAction, ProjectorProps, StepInfo, EditorProps } from './step-views.ts';
  import { atMove } from './warm-up/attempt-frame.ts';
  import PuzzleDashboard from './warm-up/PuzzleDashboard.svelte';
  import WallAttempt from './warm-up/WallAttempt.svelte';
  import { sentences } from '#client/ui/words/text.ts';
  import Meter from '../../evidence/grids/Meter.svelte';

  /** Next and Back step through a projected attempt, so that a clicker can present it. */
  function stepBy(moves: 1 | -1, { view }: StepContext<'warm-up'>): StepAction | null {
    const { puzzle, shown } = view.warmUp;
    if (shown === null) return null;
    const at = (shown.at ?? shown.moves.length) + moves;
    if (at > shown.moves.length) return null;
    if (at < 0) return { name: m.attempts_stop(), command: { type: 'show-solution', on: false } };
    return {
      name: m.attempts_move({ at, all: shown.moves.length }),
      command: { type: 'show-attempt', puzzle, attempt: atMove(shown, at) },
    };
  }

  export const info: StepInfo<'warm-up'> = {
    about: m.plan_about_warm_up,
    summary: () => m.plan_warm_up_words(),
    blank: () => ({ kind: 'warm-up', minutes: 5 }),
    name: ({ puzzle }) => puzzle && puzzleTitle(puzzle),
    start: m.plan_next_warm_up,
    next: (at) => stepBy(1, at),
    back: (at) => stepBy(-1, at),
    backWarning: ({ view }) => (view.warmUp.solved > 0 ? m.plan_back_warm_up() : ''),
  };

  export { editor, projector };
</script>

<script lang="ts">
  let { model, view, protocol, onroom }: StepPanelProps<'warm-up'> = $props();

  const subject = $derived(`${view.meeting} ${view.warmUp.puzzle}`);
</script>

{#if protocol.puzzleKit !== undefined}
  {#key subject}<PuzzleDashboard {model} {view} {onroom} kit={protocol.puzzleKit} />{/key}
{/if}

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

<!-- svelte-ignore const_tag_deprecated (svelte-check can't export a snippet that uses $derived) -->
{#snippet projector({ view, protocol, step }: ProjectorProps<'warm-up'>)}
  {@const kit = protocol.puzzleKit}
  {#if kit !== undefined}
    {@const id = view.warmUp.puzzle}
    {@const { solved, shown } = view.warmUp}
    {@const all = Math.max(solved, view.students.length)}
    {#if shown === null}
      <div class="alone">
        <div class="count">
          <h1>{info.name?.(step) ?? m.plan_warm_up()}</h1>
          <p role="status">{m.quiz_solved({ count: solved, all })}</p>
          <Meter part={solved} whole={all} good />
        </div>
        <div class="brief">
          <p>{kit.puzzleWords(id).brief}</p>
          <p class="bold">{sentences([m.puzzle_goal(), kit.taskWords(id)])}</p>
        </div>
      </div>
    {:else}
      <WallAttempt {kit} {id} attempt={shown} />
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
    --thickness: 4vh;
    display: grid;
    gap: 4vh;
  }
  h1 {
    font: 700 min(8vh, 4.5vw) / 1.15 var(--font-display);
  }
  .count p {
    font-size: min(5vh, 3vw);
  }
  .brief {
    display: grid;
    gap: 3vh;
    font-size: min(4vh, 2.3vw);
    line-height: 1.35;
  }
</style>
