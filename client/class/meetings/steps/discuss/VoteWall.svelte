<script lang="ts">
  import { isOwn } from '#shared/class/base/questions.ts';
  import { commonestWrongOption } from '#shared/class/meetings/discussion/open-discussion.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import AnswerOutcome from '#client/learning/questions/AnswerOutcome.svelte';
  import PositionView from '#client/learning/questions/PositionView.svelte';
  import VoteOptions from '#client/learning/questions/VoteOptions.svelte';
  import { originWords, sourceWords, stageWords, votedWords } from '#client/ui/words/discussion.ts';
  import {
    answerWords,
    explanationWords,
    optionLabel,
    questionWords,
    splitText,
  } from '#client/learning/questions/words.ts';
  import Fitted from '#client/ui/parts/Fitted.svelte';
  import AnswerText from '#client/learning/questions/AnswerText.svelte';
  import { isPutRight } from './shots.ts';
  import WholeGame from './WholeGame.svelte';

  /** The question of a discussion. Until the answer is revealed, it shows only how many have voted, and the reasons that the instructor has picked. */
  let { view }: { view: DashboardView } = $props();

  const protocols = offeredProtocols();
  const { discussion } = $derived(view);
  const asked = $derived(discussion?.question);
  const hasPosition = $derived(asked === undefined || !isOwn(asked) || splitText(asked).rest !== '');

  /** A longer explanation is set smaller, so that it leaves room for the question. In characters. */
  const LONG = 300;

  const reasons = $derived(discussion?.reasons?.shown ?? []);
  /** Measured in bytes, because a Chinese character is wider than a letter. */
  const reasonBytes = $derived(new Blob(reasons.map(({ text }) => text)).size);
  /** While the class votes, the reasons are what it discusses. Afterwards they share the space with the explanation. */
  const reasonSize = $derived.by(() => {
    const size = reasonBytes > 3 * LONG ? 0.75 : reasonBytes > LONG ? 0.95 : 1.45;
    return discussion?.outcome ? 0.75 * size : size;
  });
</script>

<div class={['paper breaks', { paired: hasPosition }]}>
  {#if discussion !== null}
    {const { question, outcome, stage } = $derived(discussion)}
    <header class="full-row">
      <p class="muted">{sourceWords(discussion)}</p>
      <h1>{questionWords(protocols, question)}</h1>
    </header>
    {#snippet position()}
      {#if outcome?.table}<WholeGame {question} whole={outcome.table} />{:else}<PositionView {question} />{/if}
    {/snippet}
    {#if hasPosition}
      <Fitted reflows>
        <!-- In a debrief, the real game follows, and an imagined one would be mistaken for it. -->
        {#if outcome === null || (discussion.film !== null && isPutRight(discussion.film))}
          {@render position()}
        {:else}
          <AnswerOutcome
            question={outcome.question}
            answer={commonestWrongOption(outcome)}
            lettered
            children={position}
          />
        {/if}
      </Fitted>
    {/if}
    <Fitted reflows={isOwn(question)}><VoteOptions {discussion} /></Fitted>
    <div class="below full-row" role="status">
      {#if reasons.length > 0}
        <ul class="reasons" style:font-size="{reasonSize}em" aria-label={m.reasons_on_wall()}>
          {#each reasons as { option, text }, i (i)}
            <li>
              <b>{optionLabel(protocols, question, option)}</b> <q><bdi>{text}</bdi></q>
            </li>
          {/each}
        </ul>
      {/if}
      {#if outcome === null}
        <p class="stage on-valley">
          <b>{stageWords(stage)}</b>{stage === 'talk' ? '' : votedWords(discussion, view.students)}
        </p>
      {:else}
        {const explanation = $derived(explanationWords(protocols, outcome.question))}
        <div class={{ long: explanation.length > LONG || explanation.split('\n').length > 3 }}>
          <b><AnswerText of={question} text={answerWords(protocols, outcome.question)} /></b>
          <AnswerText of={question} text={explanation} />
        </div>
        {#if outcome.origin !== null}<p class="muted">{originWords(outcome.origin)}</p>{/if}
      {/if}
    </div>
  {/if}
</div>

<style>
  .paper {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
    align-items: start;
    gap: 2vh 3vw;
    min-height: 0;
    padding: 2.5vh 3vw;
    font-size: min(3.1vh, 1.95vw);
    line-height: 1.3;
  }
  .paired {
    grid-template-columns: minmax(0, 4fr) minmax(0, 3fr);
  }
  .below {
    --picture-height: 20vh;
    max-height: 50vh;
    /* The font's descenders extend below a tight line, and would make it scroll. */
    padding-bottom: 0.2em;
    overflow-y: auto;
  }
  h1 {
    font: 700 1.65em / 1.15 var(--font-display);
    font-variant-numeric: lining-nums;
  }
  /* The projector's larger type needs wider columns than a phone's. */
  .paper :global(.rounds) {
    min-width: calc(14rem + var(--generals) * 4rem);
  }
  .reasons {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(40%, 1fr));
    gap: 0.4em 1.5em;
    margin: 0 0 0.6em;
    padding: 0;
    line-height: 1.2;
  }
  .reasons li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0.6em;
  }
  .long {
    font-size: 0.7em;
  }
  .stage {
    display: flex;
    justify-content: space-between;
    gap: 1em;
    padding: 0.5em 0.8em;
    border-radius: var(--r-control);
    font-size: 1.3em;
  }
</style>
