<script lang="ts">
  import type { FixedQuestionKind } from '#shared/protocols/paxos/lessons/scripts/format.ts';
  import type { OldAnswer } from '#shared/protocols/paxos/lessons/scripts/questions.ts';
  import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import SeatName from '#client/ui/parts/SeatName.svelte';
  import { scriptAnswerWords, askWords } from './script-words.ts';
  import { withTick } from '#client/ui/parts/ticks.ts';

  /** The answer buttons for a question. One press answers, except for the question of who knows a time. */
  let { ask, armies, onanswer }: { ask: FixedQuestionKind; armies: number; onanswer: (answer: OldAnswer) => void } =
    $props();

  let known = $state.raw<readonly Seat[]>([]);

  const answers = $derived([
    ...(ask === 'known' ? [] : [true, false]),
    // No "cannot tell" here: players know what they themselves know, and that a last letter is never confirmed.
    ...(ask === 'you-know' || ask === 'sure' ? [] : [null]),
  ]);
</script>

<div class="stack-2" role="group" aria-label={askWords(ask)}>
  {#if ask === 'known'}
    <div class="wrap-0-3">
      {#each seatsOf(armies) as seat (seat)}
        <label class="option">
          <input
            class="small-tick-box"
            type="checkbox"
            value={seat}
            bind:checked={() => known.includes(seat), (isOn) => (known = withTick(seatsOf(armies), known, seat, isOn))}
          /><SeatName who={seat} />
        </label>
      {/each}
    </div>
    <button class="button" type="button" onclick={() => onanswer(known)}>
      {known.length === 0 ? m.class_nobody() : m.lesson_ask_send()}
    </button>
  {/if}
  {#each answers as answer (answer)}
    <button class="button capital" type="button" onclick={() => onanswer(answer)}>{scriptAnswerWords(answer)}</button>
  {/each}
</div>
