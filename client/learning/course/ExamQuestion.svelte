<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { offeredProtocols } from '../../protocol.ts';
  import Note from '../puzzles/Note.svelte';
  import OptionStamps from '../questions/OptionStamps.svelte';
  import PositionBoard from '../questions/PositionBoard.svelte';
  import { feedbackWords } from '../questions/words.ts';
  import type { ExamEntry } from './exam.ts';

  /** A question of the exam. A miss is explained at once, and a right answer on request. */
  interface Props {
    entry: ExamEntry;
    answer: string | null;
    /** Left out in a review, where right answers are explained too. */
    onanswer?: (id: string) => void;
    /** The control that leads on, once there is an answer. */
    children?: Snippet;
  }
  let { entry, answer, onanswer, children }: Props = $props();

  const protocols = offeredProtocols();
  let explanation = $state<HTMLElement>();
  let asksWhy = $state(false);

  const { question } = $derived(entry);
  const picture = $derived(entry.picture());

  async function pick(id: string): Promise<void> {
    onanswer?.(id);
    await tick();
    if (id !== question.key) explanation?.scrollIntoView({ block: 'center' });
  }

  async function explain(): Promise<void> {
    asksWhy = !asksWhy;
    await tick();
    if (asksWhy) explanation?.scrollIntoView({ block: 'center' });
  }

  /** The second half of a double tap would skip the verdict, or answer the next question. */
  function ignoreRepeat(event: MouseEvent): void {
    if (event.detail > 1) event.stopPropagation();
  }
</script>

<div class="question stack-2" onclickcapture={ignoreRepeat}>
  {#if picture !== null}<PositionBoard {picture} {question} />{/if}
  <div role="status" bind:this={explanation}>
    {#if answer !== null && (answer !== question.key || asksWhy || !onanswer)}
      <Note>{feedbackWords(protocols, question, answer)}</Note>
    {/if}
  </div>
  <OptionStamps
    {question}
    picked={answer}
    key={answer === null ? undefined : question.key}
    onpick={answer === null ? (id) => void pick(id) : undefined}
  />
  {#if children && answer !== null}
    <div class="actions">
      {#if answer === question.key}
        <b role="alert">{m.question_right()}</b>
        <button class="button" aria-expanded={asksWhy} onclick={() => void explain()}>{m.exam_why()}</button>
      {/if}
      {@render children()}
    </div>
  {/if}
</div>

<style>
  .question {
    grid-template-columns: minmax(0, 1fr);
  }
  .actions {
    position: sticky;
    bottom: 0;
    display: flex;
    align-items: center;
    gap: var(--s-2);
    padding-block: var(--s-1);
    background: var(--paper);
  }
  .actions > :global(.primary) {
    flex: 1;
    padding-inline: var(--s-2);
  }
  @media (max-height: 500px) {
    .actions {
      position: static;
    }
  }
</style>
