<script lang="ts">
  import { untrack } from 'svelte';
  import { rightOptions } from '#shared/class/base/questions.ts';
  import type { AskedQuestion } from '#shared/class/meetings/ticket/ticket-answers.ts';
  import { m } from '#messages';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import { sentences } from '../../ui/words/text.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import AnswerOutcome from '../../learning/questions/AnswerOutcome.svelte';
  import AnswerText from '../../learning/questions/AnswerText.svelte';
  import OptionStamps from '../../learning/questions/OptionStamps.svelte';
  import PositionView from '../../learning/questions/PositionView.svelte';
  import {
    answerWords,
    explanationWords,
    misconceptionWords,
    optionLabel,
    questionWords,
  } from '../../learning/questions/words.ts';

  /** The question behind one cell of a grid, with the student's answer unless answers are hidden. */
  interface Props {
    name: string;
    heading: string;
    /** The question, or a message to show in its place. */
    asked: AskedQuestion | string;
    showsAnswers: boolean;
    onclose: () => void;
  }
  let { name, heading, asked, showsAnswers = $bindable(), onclose }: Props = $props();

  const protocols = offeredProtocols();
  /** The dialog needs its own switch to show answers, because it covers the page's. */
  const hasSwitch = untrack(() => !showsAnswers);

  function verdictWords({ question, answer }: AskedQuestion): string {
    if (answer === null) return m.answers_not_yet({ name });
    if (!showsAnswers) return m.answers_has_answered({ name });
    const choice = { name, letter: optionLabel(protocols, question, answer) };
    if (rightOptions(question).includes(answer)) return m.answers_chose_right(choice);
    const belief = question.explanation.misconceptions[answer];
    return sentences([
      m.answers_chose_wrong(choice),
      belief && m.marks_belief({ belief: misconceptionWords(protocols, belief) }),
    ]);
  }
</script>

<Dialog title="{name} · {heading}" low {onclose}>
  {#if typeof asked === 'string'}
    <p class="muted" role="status">{asked}</p>
  {:else}
    {const { question, answer } = $derived(asked)}
    {const [key, ...alsoRight] = $derived(showsAnswers ? rightOptions(question) : [])}
    <div class="line-2 spread">
      <p class="bold breaks" role="status">{verdictWords(asked)}</p>
      {#if hasSwitch}
        <button class="button" onclick={() => (showsAnswers = !showsAnswers)}>
          {showsAnswers ? m.answers_hide() : m.answers_show()}
        </button>
      {/if}
    </div>
    <div class="stack-3 one-column breaks">
      <h3 class="heading-3">{questionWords(protocols, question)}</h3>
      <PositionView {question} />
      <OptionStamps {question} {key} {alsoRight} lettered>
        {#snippet below(id)}
          {#if showsAnswers && id === answer}
            <p class="small bold">
              {m.answers_theirs({ name })}
            </p>
          {/if}
        {/snippet}
      </OptionStamps>
      {#if showsAnswers}
        <div>
          <b><AnswerText of={question} text={answerWords(protocols, question)} /></b>
          <AnswerText of={question} text={explanationWords(protocols, question)} />
        </div>
        <AnswerOutcome {question} {answer} lettered hasTable />
      {/if}
    </div>
  {/if}
</Dialog>
