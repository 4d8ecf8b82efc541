<script lang="ts">
  import { onMount } from 'svelte';
  import { CONCEPTS } from '../../../shared/paxos/questions/concepts.ts';
  import { onStored, recall, remember } from '../../browser/storage.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { terms } from '../../i18n/terms.svelte.ts';
  import { progress } from '../../lessons/progress.svelte.ts';
  import { loadPresenter } from '../../questions/load.ts';
  import QuestionCard from '../../questions/QuestionCard.svelte';
  import { questionWords } from '../../questions/words.ts';
  import { attemptIn, questionsOf, type Attempt } from './exam.ts';
  import ExamResult from './ExamResult.svelte';
  import Step from './Step.svelte';

  const KEY = 'exam';
  const WORDS = [
    [m.term_officer, m.term_officer_paxos],
    [m.term_general, m.term_general_paxos],
    [m.term_number, m.term_number_paxos],
    [m.term_time, m.term_time_paxos],
    [m.term_majority, m.term_majority_paxos],
    [m.term_notebook, m.term_notebook_paxos],
  ] as const;

  const stored = attemptIn(recall(KEY));
  let attempt = $state.raw(stored);
  // The questions' words load while the student reads the rules.
  void Promise.allSettled([loadPresenter({})]);

  let index = $state(Math.min(stored?.answers.length ?? 0, CONCEPTS.length - 1));

  const seed = $derived(attempt?.seed);
  const questions = $derived(seed === undefined ? [] : questionsOf(seed));
  const question = $derived(questions[index]);
  const isLast = $derived(index === questions.length - 1);

  onMount(() => terms.force());
  // Follows another tab, so that this one doesn't overwrite its answers.
  onMount(() =>
    onStored(KEY, () => {
      attempt = attemptIn(recall(KEY));
      index = Math.min(index, attempt?.answers.length ?? 0);
    }),
  );

  function save(changed: Attempt): void {
    attempt = changed;
    remember(KEY, JSON.stringify(changed));
  }

  function start(): void {
    index = 0;
    save({ seed: String(Math.random()), answers: [], submitted: false });
  }

  function answer(current: Attempt, id: string): void {
    save({ ...current, answers: [...current.answers.slice(0, index), id, ...current.answers.slice(index + 1)] });
  }

  function submit(current: Attempt): void {
    const results = questions.map(({ concept, key }, at) => ({ concept, right: current.answers[at] === key }));
    for (const { concept, right } of results) progress.answered(concept, right);
    progress.finish('exam', { best: results.filter(({ right }) => right).length, goals: results.length });
    save({ ...current, submitted: true });
  }
</script>

{#if attempt === null || question === undefined}
  <Step index={-1} count={CONCEPTS.length} heading={m.exam_heading()}>
    {#snippet picture()}
      <dl class="card">
        {#each WORDS as [story, book] (story)}
          <div>
            <dt class="muted">{story()}</dt>
            <dd class="bold">{book()}</dd>
          </div>
        {/each}
      </dl>
    {/snippet}
    <p>{m.exam_words()}</p>
    <p>{m.exam_rules({ count: CONCEPTS.length })}</p>
    <button class="button primary main-button" onclick={start}>{m.exam_start()}</button>
  </Step>
{:else if attempt.submitted}
  <ExamResult {questions} answers={attempt.answers} onagain={start} />
{:else}
  {@const current = attempt}
  {@const picked = current.answers[index] ?? null}
  <Step {index} count={questions.length} heading={questionWords(question)}>
    <QuestionCard {question} answer={picked} marked={false} onanswer={(id: string) => answer(current, id)} />
    <div class="row-2">
      {#if index > 0}<button class="button" onclick={() => (index -= 1)}>{m.exam_back()}</button>{/if}
      <button
        class="button primary forward"
        aria-disabled={picked === null}
        onclick={() => {
          if (picked === null) return;
          if (isLast) submit(current);
          else index += 1;
        }}
      >
        {isLast ? m.exam_submit() : m.practice_next()}
      </button>
    </div>
  </Step>
{/if}

<style>
  dl {
    padding: var(--s-1) var(--s-3);
  }
  dl div {
    display: grid;
    grid-template-columns: 1fr 1.5rem 1.5fr;
    padding-block: var(--s-2);
  }
  dl div + div {
    border-top: 1px solid var(--edge);
  }
  dl div::before {
    content: '→' / '';
    grid-area: 1 / 2;
  }
  dt {
    grid-area: 1 / 1;
  }
  dd {
    grid-area: 1 / 3;
  }
  .forward {
    flex: 1;
  }
</style>
