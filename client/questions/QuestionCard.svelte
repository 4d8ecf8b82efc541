<script lang="ts">
  import type { PosedQuestion, Question } from '../../shared/questions/question.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import { explanationWords, misconceptionWords, optionWords, resultWords } from './words.ts';
  import PositionView from './PositionView.svelte';
  import WitnessGames from './WitnessGames.svelte';

  /** A question's position and options, and the explanation once it is answered. The caller shows the heading. */
  interface Props {
    /** Without its key, an answer is shown as a selection until the server has marked it. */
    question: PosedQuestion | Question;
    /** The id of the option that was picked. */
    answer: string | null;
    /** False in an exam, where an answer is only a selection that the student may change. */
    marked?: boolean;
    onanswer: (id: string) => void;
  }
  let { question, answer: selected, marked = true, onanswer }: Props = $props();

  /** Options up to this length fit side by side on a phone. */
  const SHORT = 12;

  let result = $state<HTMLElement>();

  const keyed = $derived(marked && 'key' in question ? question : null);
  const answer = $derived(keyed === null ? null : selected);
  const options = $derived(question.options.map((option) => ({ id: option.id, text: optionWords(question, option) })));
  const misconception = $derived(answer === null ? undefined : keyed?.explanation.misconceptions[answer]);

  function pick(id: string): void {
    isPicked = true;
    if (answer === null) onanswer(id);
  }

  /** A card that opens with its answer doesn't move the page. */
  let isPicked = false;

  // The caller may have to store the answer before it passes it back.
  $effect(() => {
    if (answer !== null && isPicked) result?.scrollIntoView({ block: 'nearest' });
  });
</script>

<div class="question stack-3">
  <PositionView {question} />
  <div
    class="options"
    class:short={options.every(({ text }) => text.length <= SHORT)}
    class:pairs={options.length === 4 && question.options[0]?.kind !== 'count'}
    role="group"
    aria-label={m.question_options()}
  >
    {#each options as { id, text } (id)}
      {@const isKey = answer !== null && id === keyed?.key}
      <button
        class="button"
        class:key={isKey}
        class:picked={id === answer}
        aria-disabled={answer !== null}
        aria-pressed={marked && (keyed !== null || selected === null) ? undefined : id === selected}
        data-option={id}
        onclick={() => pick(id)}
      >
        {#if isKey}<Icon name="check" />{:else if id === answer}<Icon name="close" />{/if}
        <span>{text}</span>
        {#if isKey || id === answer}
          <span class="hidden">({isKey ? m.question_mark_key() : m.question_mark_yours()})</span>
        {/if}
      </button>
    {/each}
  </div>
  <div class="result stack-2" role="status" bind:this={result}>
    {#if keyed !== null && answer !== null}
      <p class="bold" class:right={answer === keyed.key}>{resultWords(keyed, answer)}</p>
      {#if misconception !== undefined}
        <p class="muted">{m.question_belief({ belief: misconceptionWords(misconception) })}</p>
      {/if}
      <p>{explanationWords(keyed)}</p>
    {/if}
  </div>
  {#if keyed !== null && answer !== null}<WitnessGames question={keyed} />{/if}
</div>

<style>
  .question {
    grid-template-columns: minmax(0, 1fr);
  }
  .options {
    display: grid;
    grid-auto-rows: 1fr;
    gap: var(--s-2);
  }
  .options.short {
    grid-template-columns: repeat(auto-fit, minmax(4rem, 1fr));
  }
  .options.short.pairs {
    grid-template-columns: 1fr 1fr;
  }
  .button {
    gap: var(--s-1);
    font-weight: 400;
    justify-content: start;
    padding: var(--s-1) var(--s-2);
    font-size: var(--text-2);
    line-height: 1.3;
    text-align: start;
    white-space: pre-line;
  }
  .short .button {
    justify-content: center;
    font-weight: 600;
    padding-inline: var(--s-1);
    text-align: center;
  }
  .button[aria-disabled='true'] {
    opacity: 1;
    color: var(--ink-2);
    cursor: default;
  }
  .button.picked {
    border-color: var(--ink);
    background: var(--sunk);
    color: var(--ink);
  }
  .button[aria-pressed='true'] {
    border-color: var(--action);
    background: var(--sunk);
    box-shadow: inset 0 0 0 2px var(--action);
  }
  .button.key {
    border-color: var(--army-3);
    background: var(--army-3-soft);
    color: var(--ink);
  }
  .result {
    scroll-margin-bottom: var(--s-4);
    line-height: 1.4;
  }
  .right {
    color: var(--army-3);
  }
  @media (forced-colors: active) {
    .button.picked {
      border: 3px dashed;
    }
    .button.key {
      border: 4px double;
    }
  }
</style>
