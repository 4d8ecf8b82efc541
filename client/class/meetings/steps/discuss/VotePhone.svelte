<script lang="ts">
  import { commonestWrongOption, votingRoundOf } from '#shared/class/meetings/discussion/open-discussion.ts';
  import type { StudentDiscussion } from '#shared/class/meetings/discussion/discussion-views.ts';
  import { m } from '#messages';
  import AnswersInView from '#client/learning/questions/AnswersInView.svelte';
  import PositionAndOptions from '#client/learning/questions/PositionAndOptions.svelte';
  import VoteOptions from '#client/learning/questions/VoteOptions.svelte';
  import AnswerOutcome from '#client/learning/questions/AnswerOutcome.svelte';
  import { originWords, sourceWords, stageWords } from '#client/ui/words/discussion.ts';
  import {
    answerWords,
    beliefWords,
    optionLabel,
    explanationWords,
    questionWords,
  } from '#client/learning/questions/words.ts';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import AnswerText from '#client/learning/questions/AnswerText.svelte';
  import ReasonForm from './ReasonForm.svelte';
  import WholeGame from './WholeGame.svelte';

  let { model, discussion }: { model: ClassModel; discussion: StudentDiscussion } = $props();

  const protocols = offeredProtocols();
  let heading = $state<HTMLElement>();

  const { number, stage, question, outcome, first, second, reason } = $derived(discussion);
  const asked = $derived(questionWords(protocols, question));
  const round = $derived(votingRoundOf(stage));
  const sending = $derived(model.pendingVote);
  const vote = $derived(round === null ? (second ?? first) : discussion[round]);
  /** The student's own last mistake, if they made one. */
  const mistake = $derived([second, first].find((one) => one !== null && one !== outcome?.question.key) ?? null);
  const belief = $derived(outcome && vote !== null ? beliefWords(protocols, outcome.question, vote) : '');
  const receipt = $derived.by(() => {
    if (sending !== undefined) return m.discuss_sending();
    if (round !== null && vote !== null) return m.discuss_saved({ letter: optionLabel(protocols, question, vote) });
    return round === 'first' || first === null
      ? ''
      : m.discuss_your_first({ letter: optionLabel(protocols, question, first) });
  });

  function pick(option: string): void {
    void model.study({ type: 'vote', discussion: number, option });
  }

  // A new stage replaces the buttons, so the focus needs a new home. It waits until there is a question to read out.
  $effect(() => {
    void [number, stage];
    if (asked === '') return;
    heading?.focus({ preventScroll: true });
    scrollTo({ top: 0 });
  });
</script>

<section class="page-body narrow question-page one-column stack-3 breaks">
  <p class="valley-box on-valley bold" role="status">
    {#if outcome === null}
      {stageWords(stage)}
    {:else}
      <AnswerText of={question} text={answerWords(protocols, outcome.question)} />
    {/if}
  </p>
  {#key `${number} ${stage}`}
    <AnswersInView isAnswered={round === null || vote !== null}>
      <header>
        <p class="eyebrow">{sourceWords(discussion)}</p>
        <h1 class="heading-5 no-outline" tabindex="-1" bind:this={heading}>{asked}</h1>
      </header>
      <PositionAndOptions {question} fillsPage>
        <VoteOptions {discussion} picked={sending ?? vote} onpick={round === null ? undefined : pick} />
      </PositionAndOptions>
    </AnswersInView>
  {/key}
  <p class="muted" role="status">{receipt}</p>
  {#if reason !== undefined && second !== null}
    {#key number}<ReasonForm {model} discussion={number} saved={reason} isOpen={round === 'second'} />{/key}
  {/if}
  {#if outcome !== null}
    {#if belief !== ''}<p class="muted">{belief}</p>{/if}
    <div><AnswerText of={outcome.question} text={explanationWords(protocols, outcome.question)} /></div>
    <AnswerOutcome
      question={outcome.question}
      answer={mistake ?? commonestWrongOption(outcome)}
      lettered
      hasTable={outcome.table !== undefined || discussion.onRoad === true}
    />
    {#if outcome.table}<WholeGame {question} whole={outcome.table} />{/if}
    {#if outcome.origin !== null}<p class="muted">{originWords(outcome.origin)}</p>{/if}
  {/if}
</section>

<style>
  @media (max-height: 500px) {
    h1 {
      font-size: var(--text-3);
    }
  }
</style>
