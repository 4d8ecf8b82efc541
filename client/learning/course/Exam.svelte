<script lang="ts">
  import { onMount } from 'svelte';
  import { onStorageChange, recall, remember } from '../../platform/browser/storage.ts';
  import { m } from '#messages';
  import { progress } from '../progress/progress.svelte.ts';
  import PracticeSet from '../practice/PracticeSet.svelte';
  import { parseExamAttempt, newExamAttempt, type ExamAttempt, type DrawExam } from './exam.ts';
  import ExamResult from './ExamResult.svelte';

  let { draw }: { draw: DrawExam } = $props();

  const KEY = 'exam';

  const restore = (): ExamAttempt => parseExamAttempt(draw, recall(KEY)) ?? newExamAttempt();
  /** The stored attempt when the page opened. */
  let opened = $state.raw(restore());
  let attempt = $derived(opened);
  const { seed, short } = $derived(opened);
  const entries = $derived(draw(seed, short));
  /** The question on screen. The result follows the last one. */
  let index = $derived(opened.answers.length - Number(opened.isExplaining === true));

  onMount(() => {
    save(opened);
    // Follows another tab, so that this one doesn't overwrite its answers.
    return onStorageChange(KEY, () => (opened = restore()));
  });

  /** A complete attempt counts towards the student's progress, once. */
  function save(changed: ExamAttempt): void {
    attempt = changed;
    if (!changed.submitted && changed.answers.length === entries.length) {
      const results = entries.map(({ question: { concept, key } }, at) => ({
        concept,
        right: changed.answers[at] === key,
      }));
      for (const { concept, right } of results) progress.answered(concept, right);
      progress.finish('exam', { best: results.filter(({ right }) => right).length, goals: results.length });
      attempt = { ...changed, submitted: true };
    }
    remember(KEY, JSON.stringify(attempt));
  }

  function goOn(): void {
    index += 1;
    save({ ...attempt, isExplaining: false });
  }

  function restart(): void {
    opened = newExamAttempt();
    save(opened);
  }
</script>

<div class="page-body readable stack-3 one-column">
  {#if index === entries.length}
    <ExamResult {entries} answers={attempt.answers} onagain={restart} />
  {:else}
    {#key opened}
      <PracticeSet
        questions={entries.map(({ question }) => question)}
        answers={attempt.answers}
        {index}
        about={() => m.course_item_exam()}
        onanswer={(id) => save({ ...attempt, answers: [...attempt.answers, id], isExplaining: true })}
        onnext={goOn}
        onend={goOn}
      />
    {/key}
  {/if}
</div>
