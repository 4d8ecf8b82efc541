<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Question } from '#shared/learning/questions/question.ts';
  import { focusScreenHeading } from '../../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '../../protocol.ts';
  import { questionWords } from '../questions/words.ts';
  import AnswersInView from '../questions/AnswersInView.svelte';
  import QuestionCard from '../questions/QuestionCard.svelte';

  interface Props {
    questions: readonly Question[];
    /** The ids of the picked options, in the order of the questions. */
    answers: readonly string[];
    /** The question on screen, which stays there for a while after it is answered. */
    index: number;
    /** Stands beside the question's number. */
    about: (question: Question) => string;
    aside?: Snippet;
    onanswer: (id: string, question: Question) => void;
    onnext: () => void;
    onend: () => void;
  }
  let { questions, answers, index, about, aside, onanswer, onnext, onend }: Props = $props();

  const protocols = offeredProtocols();

  const question = $derived(questions[index]);
  const answer = $derived(answers[index] ?? null);
  const isLast = $derived(index === questions.length - 1);

  /** The second half of a double tap would skip the verdict, or answer the next question. */
  function ignoreRepeat(event: MouseEvent): void {
    if (event.detail > 1) event.stopPropagation();
  }
</script>

{#if question !== undefined}
  {#key index}
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions (it only watches its controls' clicks) -->
    <section class="stack-3 one-column" onclickcapture={ignoreRepeat}>
      <div class="spread">
        <p class="muted small">
          {m.practice_position({ number: index + 1, count: questions.length })} · {about(question)}
        </p>
        {@render aside?.()}
      </div>
      <AnswersInView isAnswered={answer !== null}>
        <h1 class="heading-4 no-outline" tabindex="-1" {@attach focusScreenHeading}>
          {questionWords(protocols, question)}
        </h1>
        <QuestionCard {question} {answer} fillsPage onanswer={(id) => onanswer(id, question)} />
      </AnswersInView>
      {#if answer !== null}
        <button class="button primary pinned-next" onclick={isLast ? onend : onnext}>
          {isLast ? m.practice_finish() : m.practice_next()}
        </button>
      {/if}
    </section>
  {/key}
{/if}

<style>
  .spread {
    flex-wrap: nowrap;
    min-height: var(--touch);
    margin-block: calc(-1 * var(--s-3));
  }
</style>
