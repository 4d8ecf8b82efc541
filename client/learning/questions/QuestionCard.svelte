<script lang="ts">
  import { rightOptions, type ClassQuestion, type PosedClassQuestion } from '#shared/class/base/questions.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '../../protocol.ts';
  import { beliefWords, explanationWords, optionSpeech, optionFaces } from './words.ts';
  import OptionStamps from './OptionStamps.svelte';
  import PositionAndOptions from './PositionAndOptions.svelte';
  import AnswerOutcome from './AnswerOutcome.svelte';
  import AnswerText from './AnswerText.svelte';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** A question's position and options, and the explanation once it is answered. The caller shows the heading. */
  interface Props {
    /** Without its key, an answer is shown as a selection until the server has marked it. */
    question: PosedClassQuestion | ClassQuestion;
    answer: string | null;
    /** The position is from the game on screen. */
    own?: boolean;
    fillsPage?: boolean;
    /** For graded, final answers: a tap only selects an option, and a button confirms it. */
    confirms?: boolean;
    onanswer: (id: string) => void;
    /** With `confirms`, this offers to leave the question unanswered. */
    onskip?: (() => void) | undefined;
  }
  let {
    question,
    answer: selected,
    own = false,
    fillsPage = false,
    confirms = false,
    onanswer,
    onskip,
  }: Props = $props();

  const protocols = offeredProtocols();
  let chosen = $state<string | null>(null);
  let confirmer = $state<HTMLElement>();
  let result = $state<HTMLElement>();

  const keyed = $derived('key' in question ? question : null);
  const answer = $derived(keyed === null ? null : selected);
  const rights = $derived(keyed === null || answer === null ? [] : rightOptions(keyed));
  const right = $derived(optionFaces(protocols, question).find(({ id }) => id === keyed?.key));
  const belief = $derived(keyed === null || answer === null ? '' : beliefWords(protocols, keyed, answer));

  function pick(id: string): void {
    isPicked = true;
    onanswer(id);
  }

  function choose(id: string): void {
    chosen = id;
    confirmer?.scrollIntoView({ block: 'nearest' });
  }

  /** Ignores the second half of a double tap, because the confirm button may have moved under the finger. */
  function confirm({ detail }: MouseEvent): void {
    if (chosen !== null && detail < 2) pick(chosen);
  }

  /** True once the user has answered here. A card that opens already answered doesn't scroll the page. */
  let isPicked = false;

  // Scrolls only when `answer` arrives, because the caller may have to store it first. It stops at the explanation, which
  // keeps as much of the question in view as it can.
  $effect(() => {
    if (answer !== null && isPicked) result?.scrollIntoView({ block: 'nearest' });
  });
</script>

<div class="question stack-2 one-column">
  <PositionAndOptions {question} {own} {fillsPage}>
    <OptionStamps
      {question}
      picked={selected ?? chosen}
      key={rights[0]}
      alsoRight={rights.slice(1)}
      onpick={selected !== null ? undefined : confirms ? choose : pick}
    />
  </PositionAndOptions>
  {#if confirms && selected === null}
    <div class="line-2">
      <button
        class={['button confirmer', { primary: chosen !== null }]}
        type="button"
        aria-disabled={chosen === null}
        bind:this={confirmer}
        onclick={confirm}
      >
        {m.question_confirm()}
      </button>
      {#if onskip}
        <button class="button plain" type="button" onclick={({ detail }) => detail < 2 && onskip()}>
          {m.question_skip()}
        </button>
      {/if}
    </div>
  {/if}
  <div class="stack-2 one-column">
    <div class="result stack-2" role="status" bind:this={result}>
      {#if keyed !== null && right !== undefined && answer !== null}
        {#if rights.includes(answer)}
          <p class="bold right">{m.question_right()}</p>
        {:else}
          <p class="bold">{m.question_wrong()}{sentenceGap()}<span class="hidden">{optionSpeech(right)}</span></p>
        {/if}
        <div class="breaks"><AnswerText of={keyed} text={explanationWords(protocols, keyed)} /></div>
        {#if belief !== ''}<p class="muted">{belief}</p>{/if}
        {#if 'corrections' in keyed}<p class="muted">{m.own_question_was_corrected()}</p>{/if}
      {/if}
    </div>
    {#if keyed !== null && answer !== null}<AnswerOutcome question={keyed} {answer} hasTable={own} />{/if}
  </div>
</div>

<style>
  .confirmer {
    flex: 1;
    scroll-margin-bottom: var(--s-2);
  }
  .result {
    position: relative;
    /* Leaves room for the button that follows, which may be pinned. */
    scroll-margin-bottom: calc(var(--touch) + var(--s-4));
    line-height: 1.4;
  }
  .right {
    color: var(--army-3);
  }
</style>
