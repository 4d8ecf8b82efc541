<script lang="ts">
  import { m } from '#messages';
  import type { RepairProps } from '#client/learning/puzzles/kit.ts';
  import Note from '#client/learning/puzzles/Note.svelte';
  import Screen from '#client/learning/puzzles/Screen.svelte';
  import type { BoardPosition } from '#client/learning/puzzles/board-position.ts';

  interface Answer {
    readonly id: string;
    readonly label: string;
    /** Why this answer is wrong. The right answer has none. */
    readonly objection?: string;
    /** What comes of a wrong answer, if the board can show it. */
    readonly picture?: BoardPosition;
  }

  interface Question {
    readonly words: string;
    readonly picture: BoardPosition;
    /** The move whose letter the question is about. */
    readonly hinted?: string;
    readonly answers: readonly Answer[];
  }

  /** The student goes back into an attack, takes a player's place, and finds the repair by deciding what to do. */
  interface Props extends Pick<RepairProps, 'onanswer'> {
    heading: string;
    questions: readonly [Question, ...Question[]];
  }
  let { heading, questions, onanswer }: Props = $props();

  const uid = $props.id();
  let step = $state(0);
  let given = $state<string | null>(null);
  const { words, picture, hinted, answers } = $derived(questions[step] ?? questions[0]);
  const wrong = $derived(answers.find(({ id }) => id === given));

  function answer({ id, objection }: Answer): void {
    const isRight = objection === undefined;
    given = isRight ? null : id;
    if (isRight && step < questions.length - 1) step += 1;
    else onanswer(isRight);
  }
</script>

<Screen {heading} moment={[step, given]} isFitted board={{ picture: wrong?.picture ?? picture, hinted }}>
  <div class="stack-1" id={uid} role="status">
    {#if !wrong?.picture}<p>{words}</p>{/if}
    {#if wrong}<Note>{wrong.objection}</Note>{/if}
  </div>
  {#snippet actions()}
    <!-- The handlers ignore the second half of a double tap, which would land on the next button. -->
    {#if wrong?.picture}
      <button class="button primary" onclick={({ detail }) => detail < 2 && (given = null)}>{m.stale_rewind()}</button>
    {:else}
      <div role="group" aria-labelledby={uid}>
        {#each answers as one (one.id)}
          <button class="button" data-move={one.id} onclick={({ detail }) => detail < 2 && answer(one)}>
            {one.label}
          </button>
        {/each}
      </div>
    {/if}
  {/snippet}
</Screen>
