<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import Note from '../puzzles/Note.svelte';
  import OptionStamps from '../questions/OptionStamps.svelte';
  import PositionBoard from '../questions/PositionBoard.svelte';
  import { feedbackWords } from '../questions/words.ts';
  import type { ExamEntry } from './exam.ts';

  /** A question of the exam. After a miss, the explanation stands before the marked options. */
  interface Props {
    entry: ExamEntry;
    answer: string | null;
    /** Left out in a review, where right answers are explained too. */
    onanswer?: (id: string) => void;
    children?: Snippet;
  }
  let { entry, answer, onanswer, children }: Props = $props();

  const protocols = offeredProtocols();
  let explanation = $state<HTMLElement>();

  const { question } = $derived(entry);
  const picture = $derived(entry.picture());

  async function pick(id: string): Promise<void> {
    onanswer?.(id);
    await tick();
    if (id !== question.key) explanation?.scrollIntoView({ block: 'center' });
  }
</script>

<div class="question stack-2">
  {#if picture !== null}<PositionBoard {picture} />{/if}
  <div role="status" bind:this={explanation}>
    {#if answer !== null && (answer !== question.key || !onanswer)}
      <Note>{feedbackWords(protocols, question, answer)}</Note>
    {/if}
  </div>
  <OptionStamps
    {question}
    picked={answer}
    key={answer === null ? undefined : question.key}
    onpick={answer === null ? (id) => void pick(id) : undefined}
  />
  {@render children?.()}
</div>

<style>
  .question {
    grid-template-columns: minmax(0, 1fr);
  }
</style>
