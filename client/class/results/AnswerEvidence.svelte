<script lang="ts">
  import type { Snippet } from 'svelte';
  import { rightOptions, type ClassQuestion } from '../../../shared/class/model/questions.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { offeredProtocols } from '../../protocol.ts';
  import AnswerText from '../../learning/questions/AnswerText.svelte';
  import QuestionCard from '../../learning/questions/QuestionCard.svelte';
  import { optionSummary, questionSummary } from '../../learning/questions/words.ts';

  /** A question with the student's answer, and the right one if that differs. It unfolds into the whole question. */
  interface Props {
    question: ClassQuestion;
    option: string;
    isVote: boolean;
    children: Snippet;
  }
  let { question, option, isVote, children }: Props = $props();

  const protocols = offeredProtocols();
</script>

{#snippet line(label: string, id: string)}
  <br /><span class="muted">{label}</span>
  <b><AnswerText of={question} text={optionSummary(protocols, question, id)} /></b>
{/snippet}

<details>
  <summary class="unfolds breaks">
    {isVote ? m.marks_vote() : ''}
    <AnswerText of={question} text={questionSummary(protocols, question)} />
    {@render line(m.marks_answered(), option)}
    {#if !rightOptions(question).includes(option)}{@render line(m.marks_right_answer(), question.key)}{/if}
  </summary>
  <QuestionCard {question} answer={option} onanswer={() => undefined} />
  {@render children()}
</details>
