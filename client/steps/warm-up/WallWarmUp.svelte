<script lang="ts">
  import { LOCATED } from '../../../shared/protocols.ts';
  import { protocolOfPuzzle } from '../../../shared/puzzles/puzzles.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Part from '../../parts/Part.svelte';
  import type { Kit } from '../../puzzles/kit.ts';
  import FilmScreen from '../../puzzles/FilmScreen.svelte';
  import Note from '../../puzzles/Note.svelte';

  /** How many have solved the warm-up. When the instructor asks for it, a student's solution plays instead. */
  let { view }: { view: DeskView } = $props();

  const { puzzle: id, solved, shown } = $derived(view.warmUp);
  const all = $derived(view.students.length);
  // A string, so that the film doesn't restart whenever the view changes.
  const moves = $derived(shown?.moves.join(' ') ?? '');
</script>

<Part of={{ protocol: protocolOfPuzzle(LOCATED, id).outline.id }} name="puzzles">
  {#snippet children(kit: Kit)}{@const puzzle = kit.model.puzzle(id)}
    {#if shown === null}
      <div class="alone">
        <div class="count">
          <h1>{m.plan_warm_up()}</h1>
          <p role="status">{m.quiz_solved({ count: solved, all })}</p>
          <div class="bar" aria-hidden="true"><div style:width="{(100 * solved) / Math.max(1, all)}%"></div></div>
        </div>
        <div class="brief">
          <p>{kit.puzzleWords(id).brief}</p>
          <p class="bold">{kit.goalWords(puzzle)}</p>
        </div>
      </div>
    {:else}
      <div class="film">
        <h1 class="hidden">{m.plan_warm_up()}</h1>
        <FilmScreen
          {kit}
          heading={m.quiz_solution_by({ name: shown.name ?? m.room_nameless() })}
          setup={puzzle}
          positions={kit.model.positionsOf(puzzle, kit.model.movesNamed(puzzle, moves.split(' ')))}
          intro={kit.goalWords(puzzle)}
        >
          {#snippet verdict()}<Note tone="good">{kit.puzzleWords(id).why}</Note>{/snippet}
          {#snippet onward()}{/snippet}
        </FilmScreen>
      </div>
    {/if}{/snippet}
</Part>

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
</style>
