<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import Explorable from '#client/learning/course/Explorable.svelte';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import { m } from '#messages';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import PuzzleBoard from '#client/learning/puzzles/PuzzleBoard.svelte';
  import { firstWrongPick, MOMENTS, objectionTo, PROPOSAL, whoKnowsBoardPosition } from './who-knows.ts';

  /** For each moment but the last: its question, and what follows the right answer. */
  const QUESTIONS = [
    { words: m.knows_who_chosen, heading: m.knows_reply_heading, answer: m.knows_reply },
    { words: m.knows_who_replied, heading: m.knows_ask_heading, answer: m.knows_ask },
    { words: m.knows_who_asked, heading: m.knows_tell_heading, answer: m.knows_tell },
  ];

  let index = $state(0);
  let isAnswered = $state(false);
  /** Knowledge is never lost, so each question begins with the answer to the one before. */
  let picked = $state.raw<readonly Seat[]>([]);
  /** The wrong answer that the caption is explaining. */
  let wrong = $state.raw<readonly Seat[] | null>(null);
  /** The seats that the last right answer named, and those that a wrong one has named since. */
  let settled = $state.raw<readonly Seat[]>([]);
  keepPageState('who-knows', {
    read: () => ({ index, isAnswered, picked, settled }),
    restore: (saved) => ({ index, isAnswered, picked, settled } = saved),
    isAtEnd: () => index === QUESTIONS.length,
  });

  const delivered = $derived(MOMENTS[index] ?? MOMENTS[0]);
  const question = $derived(QUESTIONS[index]);
  const isAsking = $derived(question !== undefined && !isAnswered);
  const { heading, words } = $derived.by(() => {
    if (question === undefined) return { heading: m.knows_done_heading(), words: m.knows_done() };
    if (isAnswered) return { heading: question.heading(), words: question.answer() };
    const objection = wrong && objectionTo(delivered, wrong);
    if (objection === null) return { heading: m.knows_who_heading(), words: question.words(PROPOSAL) };
    return { heading: m.knows_wrong_heading(), words: objection };
  });

  function deliver(): void {
    index += 1;
    isAnswered = false;
    if (index === QUESTIONS.length) progress.finish('who-knows');
  }

  function pick(seat: string): void {
    picked = picked.includes(seat as Seat) ? picked.filter((one) => one !== seat) : [...picked, seat as Seat];
  }

  function answer(): void {
    wrong = objectionTo(delivered, picked) === null ? null : picked;
    const mistake = firstWrongPick(delivered, picked);
    if (wrong === null) {
      isAnswered = true;
      settled = picked;
    } else if (mistake !== undefined) {
      picked = picked.filter((one) => one !== mistake);
      settled = [...settled, mistake];
    }
  }
</script>

<Explorable {heading} {words}>
  <PuzzleBoard
    picture={whoKnowsBoardPosition(delivered, isAsking ? { picked, settled } : undefined)}
    onmove={isAsking ? pick : undefined}
  />
  {#snippet action()}
    {#if question === undefined}
      <NextInCourse after="who-knows" />
    {:else if isAsking}
      <button class="button primary main-button" data-move="answer" onclick={answer}>{m.knows_answer()}</button>
    {:else}
      <button class="button primary main-button" data-move="onward" onclick={deliver}>{m.knows_let_through()}</button>
    {/if}
  {/snippet}
</Explorable>
