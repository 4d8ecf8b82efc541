<script lang="ts">
  import type { Ask } from '../../../shared/compat/lessons/format.ts';
  import type { Answer } from '../../../shared/compat/lessons/questions.ts';
  import { seatsOf, type Seat } from '../../../shared/engine/game/seats.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import SeatName from '../../ui/parts/SeatName.svelte';
  import { askWords } from './script-words.ts';

  /** The answer buttons for a question. One press answers, except for the question of who knows a time. */
  let { ask, armies, onanswer }: { ask: Ask; armies: number; onanswer: (answer: Answer) => void } = $props();

  let known = $state.raw<readonly Seat[]>([]);

  const answers = $derived<readonly (readonly [words: string, answer: Answer])[]>([
    ...(ask === 'known' ? [] : ([[m.class_yes(), true] as const, [m.class_no(), false] as const] as const)),
    // No "cannot tell" here: players know what they themselves know, and that a last letter is never confirmed.
    ...(ask === 'you-know' || ask === 'sure' ? [] : ([[m.question_unknown(), null]] as const)),
  ]);

  function tick(seat: Seat, knows: boolean): void {
    const others = known.filter((one) => one !== seat);
    known = knows ? [...others, seat] : others;
  }
</script>

<div class="stack-2" role="group" aria-label={askWords(ask)}>
  {#if ask === 'known'}
    <div class="seats">
      {#each seatsOf(armies) as seat (seat)}
        <label class="option">
          <input
            type="checkbox"
            checked={known.includes(seat)}
            onchange={({ currentTarget }) => tick(seat, currentTarget.checked)}
          /><SeatName who={seat} />
        </label>
      {/each}
    </div>
    <button class="button" type="button" onclick={() => onanswer(known)}>
      {known.length === 0 ? m.class_nobody() : m.lesson_ask_send()}
    </button>
  {/if}
  {#each answers as [words, answer] (words)}
    <button class="button capital" type="button" onclick={() => onanswer(answer)}>{words}</button>
  {/each}
</div>

<style>
  .seats {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s-4);
  }
  input {
    width: 1.25rem;
    height: 1.25rem;
  }
</style>
