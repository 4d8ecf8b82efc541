<script lang="ts">
  import { LOCATED } from '../../../shared/protocols.ts';
  import { protocolOfPuzzle } from '../../../shared/puzzles/puzzles.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Part from '../../parts/Part.svelte';
  import type { Kit } from '../../puzzles/kit.ts';
  import { puzzleTitle } from '../../words/by-id.ts';

  /** How many have solved the warm-up, and the control that puts the shortest solution on the projector. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const { puzzle, solved, shown } = $derived(view.warmUp);
</script>

<section class="card stack-3 pad-4" aria-labelledby="warm-up-heading">
  <h2 class="heading-5" id="warm-up-heading">{puzzleTitle(puzzle)}</h2>
  <p class="bold">{m.quiz_solved({ count: solved, all: view.students.length })}</p>
  <Part of={{ protocol: protocolOfPuzzle(LOCATED, puzzle).outline.id }} name="puzzles">
    {#snippet children(kit: Kit)}<p class="readable muted">{kit.puzzleWords(puzzle).why}</p>{/snippet}
  </Part>
  <p>
    <button
      class="button"
      disabled={solved === 0 && shown === null}
      onclick={() => void model.teach({ type: 'show-solution', on: shown === null })}
    >
      {shown === null ? m.quiz_show_solution() : m.quiz_hide_solution()}
    </button>
  </p>
</section>
