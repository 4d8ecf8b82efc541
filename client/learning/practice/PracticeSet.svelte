<script lang="ts">
  import type { Question } from '../../../shared/learning/questions/question.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { progress } from '../progress/progress.svelte.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { questionWords } from '../questions/words.ts';
  import AnswersInView from '../questions/AnswersInView.svelte';
  import QuestionCard from '../questions/QuestionCard.svelte';

  /** Asks some questions one after another, and records each answer. */
  interface Props {
    questions: readonly Question[];
    /** Gets one entry for each question that was answered: whether the answer was right. */
    onend: (results: readonly boolean[]) => void;
  }
  let { questions, onend }: Props = $props();

  const protocols = offeredProtocols();
  let index = $state(0);
  let answers = $state.raw<readonly string[]>([]);
  let heading = $state<HTMLElement>();

  const question = $derived(questions[index]);
  const answer = $derived(answers[index] ?? null);
  const isLast = $derived(index === questions.length - 1);

  $effect(() => {
    heading?.focus({ preventScroll: true });
    scrollTo(0, 0);
  });

  function end(): void {
    onend(answers.map((id, i) => id === questions[i]?.key));
  }
</script>

{#if question !== undefined}
  {#key index}
    <section class="stack-3">
      <div class="spread">
        <p class="muted small">
          {m.practice_position({ number: index + 1, count: questions.length })} · {conceptWords(question.concept)}
        </p>
        <button class="button plain" onclick={end}>{m.practice_stop()}</button>
      </div>
      <AnswersInView isAnswered={answer !== null}>
        <h1 class="heading-4 no-outline" tabindex="-1" bind:this={heading}>{questionWords(protocols, question)}</h1>
        <QuestionCard
          {question}
          {answer}
          fillsPage
          onanswer={(id) => {
            answers = [...answers, id];
            progress.answered(question.concept, id === question.key);
          }}
        />
      </AnswersInView>
      {#if answer !== null}
        <button class="button primary" onclick={isLast ? end : () => (index += 1)}>
          {isLast ? m.practice_finish() : m.practice_next()}
        </button>
      {/if}
    </section>
  {/key}
{/if}

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
  }
  .spread {
    flex-wrap: nowrap;
    align-items: center;
    margin-block: calc(-1 * var(--s-3));
  }
</style>
