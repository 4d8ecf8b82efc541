<script lang="ts">
  import { onMount } from 'svelte';
  import { onStored, recall, remember } from '../../browser/storage.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { progress } from '../../lessons/progress.svelte.ts';
  import WithProtocol from '../../parts/WithProtocol.svelte';
  import { questionWords } from '../questions/words.ts';
  import { attemptIn, newAttempt, questionsOf, type Attempt } from './exam.ts';
  import ExamQuestion from './ExamQuestion.svelte';
  import ExamResult from './ExamResult.svelte';
  import Step from '../../course/Step.svelte';

  const KEY = 'exam';
  /** How long a right answer stays on screen. It also keeps a double tap from answering the next question. */
  const RIGHT_MS = 900;

  const first = attemptIn(recall(KEY)) ?? newAttempt();
  let attempt = $state.raw(first);
  /** The question on screen. The result comes after the last. */
  let index = $state(first.answers.length);

  const { seed, short } = $derived(attempt);
  const questions = $derived(questionsOf(seed, short));
  const question = $derived(questions[index]);
  const answer = $derived(attempt.answers[index] ?? null);

  onMount(() => {
    save(first);
    // Follows another tab, so that this one doesn't overwrite its answers.
    return onStored(KEY, () => {
      attempt = attemptIn(recall(KEY)) ?? newAttempt();
      index = attempt.answers.length;
    });
  });

  $effect(() => {
    if (answer === null || answer !== question?.key) return undefined;
    const timer = setTimeout(() => (index += 1), RIGHT_MS);
    return () => clearTimeout(timer);
  });

  /** A complete attempt counts towards the student's progress, once. */
  function save(changed: Attempt): void {
    attempt = changed;
    if (!changed.submitted && changed.answers.length === questions.length) {
      const results = questions.map(({ concept, key }, at) => ({ concept, right: changed.answers[at] === key }));
      for (const { concept, right } of results) progress.answered(concept, right);
      progress.finish('exam', { best: results.filter(({ right }) => right).length, goals: results.length });
      attempt = { ...changed, submitted: true };
    }
    remember(KEY, JSON.stringify(attempt));
  }

  function restart(): void {
    index = 0;
    save(newAttempt());
  }
</script>

<WithProtocol of={{}} full>
  {#if question === undefined}
    <ExamResult {questions} answers={attempt.answers} onagain={restart} />
  {:else}
    <Step {index} count={questions.length} heading={questionWords(question)}>
      <ExamQuestion {question} {answer} onanswer={(id) => save({ ...attempt, answers: [...attempt.answers, id] })}>
        {#if answer === question.key}
          <p class="right bold" role="alert">{m.question_right()}</p>
        {:else if answer !== null}
          <button class="button primary main-button" onclick={() => (index += 1)}>
            {index === questions.length - 1 ? m.practice_finish() : m.practice_next()}
          </button>
        {:else if index === 0}
          <p class="muted">{m.exam_rules({ count: questions.length })}</p>
        {/if}
      </ExamQuestion>
    </Step>
  {/if}
</WithProtocol>

<style>
  p {
    text-align: center;
  }
  .right {
    color: var(--army-3);
  }
</style>
