<script lang="ts">
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { newQuestion } from '#shared/learning/questions/question.ts';
  import { m } from '#messages';
  import { offeredProtocols, pageProtocol } from '../../protocol.ts';
  import QuestionCard from '../questions/QuestionCard.svelte';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { questionWords } from '../questions/words.ts';
  import { progress } from '../progress/progress.svelte.ts';

  /** Lets a player make up for a wrong decision or answer with questions on the same concept, two right in a row. */
  interface Props {
    concept: Concept;
    /** The result has been handed in, and can't change. */
    practice: boolean;
    onright: () => void;
  }
  let { concept, practice, onright }: Props = $props();

  const protocols = offeredProtocols();
  const protocol = pageProtocol();
  const IN_A_ROW = 2;

  let seed = $state(Math.random());
  let answer = $state<string | null>(null);
  let inARow = $state(0);
  let heading = $state<HTMLElement>();

  const question = $derived(newQuestion([protocol], concept, String(seed)));

  function choose(option: string): void {
    answer = option;
    inARow = option === question.key ? inARow + 1 : 0;
    progress.answered(question.concept, option === question.key);
  }

  function next(): void {
    if (inARow >= IN_A_ROW) return onright();
    answer = null;
    seed = Math.random();
    heading?.focus();
  }
</script>

<section class="stack-3" aria-labelledby="again-heading">
  <div>
    <h3 class="heading-4" id="again-heading">
      {m.marks_own_weakest({ concept: conceptWords(concept) })}
    </h3>
    <p class="quiet">{practice ? m.again_practice() : m.again_words()}</p>
  </div>
  <p class="heading-4 no-outline" tabindex="-1" bind:this={heading}>{questionWords(protocols, question)}</p>
  {#key seed}<QuestionCard {question} {answer} onanswer={choose} />{/key}
  {#if answer !== null}
    <p><button class="button" type="button" onclick={next}>{m.lesson_ask_go_on()}</button></p>
  {/if}
</section>
