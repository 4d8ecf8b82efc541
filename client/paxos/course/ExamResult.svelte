<script lang="ts">
  import { addressOf, ITEMS, itemWith } from '../../../shared/course/course.ts';
  import type { Question } from '../../../shared/paxos/questions/question.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { progress } from '../../lessons/progress.svelte.ts';
  import Icon from '../../parts/Icon.svelte';
  import QuestionCard from '../../questions/QuestionCard.svelte';
  import { itemTitle } from '../../words/course.ts';
  import { conceptWords, misconceptionWords, questionWords } from '../../questions/words.ts';
  import NextInCourse from '../../lessons/NextInCourse.svelte';
  import { revisitFor } from './exam.ts';

  interface Props {
    questions: readonly Question[];
    answers: readonly string[];
    onagain: () => void;
  }
  let { questions, answers, onagain }: Props = $props();

  let title = $state<HTMLElement>();
  /** Whether each concept's question is unfolded. */
  const open = $state<Record<string, boolean>>({});

  const results = $derived(
    questions.map((question, at) => ({ question, answer: answers[at] ?? '', right: answers[at] === question.key })),
  );
  const missed = $derived(results.filter(({ right }) => !right));
  const isFinished = $derived(ITEMS.every(({ id, core }) => !core || progress.isDone(id)));

  $effect(() => {
    title?.focus({ preventScroll: true });
    scrollTo(0, 0);
  });
</script>

<div class="result page-body stack-4">
  <header>
    <svg viewBox="0 0 360 84" aria-hidden="true">
      <g class="sun">
        <circle cx="180" cy="56" r="24" />
        {#each results as { right }, at (at)}
          <path class:right d="M180 25v-17" transform="rotate({(at - (results.length - 1) / 2) * 20} 180 56)" />
        {/each}
      </g>
      <path class="hills" d="M0 84V50l38-22 44 30 30-10 50 22h36l52-24 32 12 40-32 38 26v32z" />
    </svg>
    <div class="stack-1">
      <h1 class="heading-5 no-outline" tabindex="-1" bind:this={title}>
        {isFinished ? m.exam_course_done() : m.exam_done()}
      </h1>
      <p class="large bold">{m.practice_score({ right: results.length - missed.length, count: results.length })}</p>
      <p>{missed.length === 0 ? m.exam_perfect() : m.exam_missed({ count: missed.length })}</p>
    </div>
  </header>

  <ul class="card" aria-label={m.exam_concepts()}>
    {#each [...missed, ...results.filter(({ right }) => right)] as { question, answer, right } (question.concept)}
      {@const { concept } = question}
      {@const misconception = question.explanation.misconceptions[answer]}
      {@const item = itemWith(revisitFor(question))}
      <li>
        <details bind:open={open[concept]}>
          <summary class="row-2">
            <span class="chip" class:soft-good={right} class:wrong={!right}>
              <Icon name={right ? 'check' : 'close'} />{right ? m.exam_right() : m.exam_wrong()}
            </span>
            <span class="concept bold">{conceptWords(concept)}</span>
            <Icon name={open[concept] === true ? 'up' : 'down'} />
          </summary>
          {#if open[concept] === true}
            <div class="review stack-2">
              <h2 class="heading-3">{questionWords(question)}</h2>
              <QuestionCard {question} {answer} onanswer={() => undefined} />
            </div>
          {/if}
        </details>
        {#if !right}
          {#if misconception !== undefined && open[concept] !== true}
            <p class="muted">{m.question_belief({ belief: misconceptionWords(misconception) })}</p>
          {/if}
          <p class="wrap-0-3">
            {#if item !== null}
              <a class="tap-line" href={addressOf(item)}>{m.exam_revisit({ title: itemTitle(item) })}</a>
            {/if}
            <a class="tap-line" href="/practice?concept={concept}">
              {m.exam_practise()}<span class="hidden">: {conceptWords(concept)}</span>
            </a>
          </p>
        {/if}
      </li>
    {/each}
  </ul>

  <section class="stack-2">
    <h2 class="heading-4">{m.exam_onward()}</h2>
    <p>{m.exam_onward_words()}</p>
    <p class="wrap-0-3">
      <a
        class="tap-line"
        href="https://lamport.azurewebsites.net/pubs/paxos-simple.pdf"
        target="_blank"
        rel="noreferrer"
      >
        {m.exam_paper()}
      </a>
      <a class="tap-line" href="/sandbox">{m.exam_sandbox()}</a>
      <a class="tap-line" href="/lab">{m.lab_title()}</a>
    </p>
    <button class="button" onclick={onagain}>{m.exam_again()}</button>
    <NextInCourse after="exam" />
  </section>
</div>

<style>
  .result {
    grid-template-columns: minmax(0, 1fr);
    max-width: 42rem;
  }
  header {
    overflow: hidden;
    border-radius: var(--r-sheet);
    background: var(--valley-deep);
    color: var(--on-valley);
    text-align: center;
  }
  header div {
    padding: 0 var(--s-4) var(--s-4);
  }
  header svg {
    display: block;
    padding-top: var(--s-3);
    background: linear-gradient(var(--valley), var(--valley-line) 85%, var(--valley-deep) 85%);
  }
  .hills {
    fill: var(--valley-deep);
  }
  .sun {
    fill: var(--lantern);
    animation: rise calc(2 * var(--t-mark)) var(--ease);
  }
  /* One ray for each question. */
  .sun path {
    stroke: var(--valley-line);
    stroke-width: 4;
    stroke-linecap: round;
  }
  .sun .right {
    stroke: var(--lantern);
  }
  @keyframes rise {
    from {
      translate: 0 60px;
    }
  }
  li {
    padding-inline: var(--s-3);
  }
  li + li {
    border-top: 1px solid var(--edge);
  }
  summary {
    min-height: var(--touch);
    cursor: pointer;
  }
  .concept {
    flex: 1;
    line-height: 1.25;
  }
  .wrong {
    background: var(--action);
    color: var(--on-action);
  }
  .review {
    grid-template-columns: minmax(0, 1fr);
    padding-bottom: var(--s-3);
  }
  a {
    color: inherit;
  }
</style>
