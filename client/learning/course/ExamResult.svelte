<script lang="ts">
  import { itemAddress, findItem } from '#shared/learning/course/course.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { focusScreenHeading } from '../../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import QuestionCard from '../questions/QuestionCard.svelte';
  import { feedbackWords, questionWords } from '../questions/words.ts';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { itemTitle } from '../../ui/words/course.ts';
  import type { ExamEntry } from './exam.ts';

  interface Props {
    entries: readonly ExamEntry[];
    answers: readonly string[];
    onagain: () => void;
  }
  let { entries, answers, onagain }: Props = $props();

  const protocols = offeredProtocols();
  let isReviewing = $state(false);

  const results = $derived(
    entries.map((entry, at) => ({ entry, answer: answers[at] ?? '', right: answers[at] === entry.question.key })),
  );
  const missed = $derived(results.filter(({ right }) => !right));
</script>

<h1 class="heading-5 no-outline" tabindex="-1" {@attach focusScreenHeading}>
  {m.practice_score({ right: results.length - missed.length, count: results.length })}
</h1>
<NextInCourse after="exam" />
{#if missed.length > 0}
  <ul class="stack-2">
    {#each missed as { entry: { question, taughtBy }, answer } (question.concept)}
      {const { concept } = $derived(question)}
      {const item = $derived(findItem(taughtBy))}
      <li class="card pad-4 stack-1">
        <h2 class="heading-3">{questionWords(protocols, question)}</h2>
        <p>{feedbackWords(protocols, question, answer)}</p>
        {#if item !== null}
          <a
            class="tap-line bold"
            href={withBase(`${itemAddress(item)}?${item.kind === 'puzzle' ? 'at=summary&' : ''}from=exam`)}
          >
            {m.exam_revisit({ title: itemTitle(item) })}
          </a>
        {:else}
          <a class="tap-line bold" href={withBase(`/practice?concept=${concept}`)}>
            {m.exam_practise({ concept: conceptWords(concept) })}
          </a>
        {/if}
      </li>
    {/each}
  </ul>
{/if}
<details bind:open={isReviewing}>
  <summary class="unfolds">{m.exam_review()}</summary>
  {#each isReviewing ? results : [] as { entry: { question }, answer } (question.concept)}
    <section class="ruled stack-2 one-column">
      <h2 class="heading-3">{questionWords(protocols, question)}</h2>
      <QuestionCard {question} {answer} onanswer={() => undefined} />
    </section>
  {/each}
</details>
<button class="button" onclick={onagain}>{m.exam_again()}</button>

<style>
  a {
    color: inherit;
  }
</style>
