<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { isAcceptor } from '../../../shared/game/seats.ts';
  import type { Letter } from '../../../shared/paxos/letters.ts';
  import type { Question } from '../../../shared/paxos/questions/question.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Note from '../../puzzles/Note.svelte';
  import OptionStamps from '../../questions/OptionStamps.svelte';
  import PositionBoard from '../../questions/PositionBoard.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import type { Face } from '../../words/protocol-words.ts';
  import { termWords } from '../../words/terms.ts';
  import { pictureOf } from '../questions/picture.ts';
  import { explanationWords } from '../questions/words.ts';
  import { faceOf, pairSign } from '../words/letters.ts';

  /** A question of the exam, in the puzzles' words. After a miss, the explanation stands before the marked options. */
  interface Props {
    question: Question;
    answer: string | null;
    /** Left out in a review, where right answers are explained too. */
    onanswer?: (id: string) => void;
    children?: Snippet;
  }
  let { question, answer, onanswer, children }: Props = $props();

  let explanation = $state<HTMLElement>();

  /** Only a desk calls a promise "ok", and the core path has no desk. */
  function cardOf(letter: Letter): Face {
    if (letter.kind !== 'promise') return faceOf(letter);
    const { n, accepted } = letter;
    const detail = accepted === null ? m.exam_no_report() : m.exam_report({ pair: pairSign(accepted) });
    return { title: m.exam_promise({ n }), detail };
  }

  const you = $derived.by(() => {
    const { seat } = question.position;
    const term = termWords(isAcceptor(seat) ? 'acceptor' : 'proposer');
    return term === '' ? undefined : m.exam_you({ who: seatLabel(seat), term });
  });
  const picture = $derived(pictureOf(question, { face: cardOf, you }));

  async function pick(id: string): Promise<void> {
    onanswer?.(id);
    await tick();
    if (id !== question.key) explanation?.scrollIntoView({ block: 'center' });
  }
</script>

<div class="question stack-2">
  {#if picture !== null}<PositionBoard {picture} />{/if}
  <div role="status" bind:this={explanation}>
    {#if answer !== null && (answer !== question.key || !onanswer)}<Note>{explanationWords(question)}</Note>{/if}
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
