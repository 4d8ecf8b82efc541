<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import PositionView from '../../questions/PositionView.svelte';
  import VoteOptions from '../../questions/VoteOptions.svelte';
  import { optionLetter, originWords, sourceWords, stageWords, votedWords } from '../../words/discussion.ts';
  import { explanationWords, questionWords } from '../../questions/words.ts';

  /** The question of a discussion. Until the answer is revealed, it shows only how many have voted. */
  let { view }: { view: DeskView } = $props();

  const { discussion } = $derived(view);

  /** The position and the options are laid out as on a phone, and scaled to fit, because nobody can scroll a projector. */
  const sizes = $state({ width: 0, height: 0, position: 0, options: 0 });
  const WIDTH = 420;
  const scaleFor = (height: number): number => Math.min(sizes.width / WIDTH, sizes.height / height) || 1;
</script>

<div class="paper">
  {#if discussion === null}
    <header class="waiting">
      <h1>{m.plan_discuss()}</h1>
      <p>{m.discuss_coming()}</p>
    </header>
  {:else}
    {@const { question, outcome, stage } = discussion}
    <header>
      <p class="muted">{sourceWords(discussion)}</p>
      <h1>{questionWords(question)}</h1>
    </header>
    <div class="fit" bind:clientWidth={sizes.width} bind:clientHeight={sizes.height}>
      <div bind:offsetHeight={sizes.position} style:width="{WIDTH}px" style:scale={scaleFor(sizes.position)}>
        <PositionView {question} />
      </div>
    </div>
    <div class="fit">
      <div bind:offsetHeight={sizes.options} style:width="{WIDTH}px" style:scale={scaleFor(sizes.options)}>
        <VoteOptions {discussion} />
      </div>
    </div>
    <div class="below" role="status">
      {#if outcome === null}
        <p class="stage"><b>{stageWords(stage)}</b>{stage === 'talk' ? '' : votedWords(discussion, view.students)}</p>
      {:else}
        <p>
          <b>{m.discuss_answer({ letter: optionLetter(question, outcome.question.key) })}</b>
          {explanationWords(outcome.question)}
        </p>
        {#if outcome.origin !== null}<p class="muted">{originWords(outcome.origin)}</p>{/if}
      {/if}
    </div>
  {/if}
</div>

<style>
  .paper {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / repeat(2, minmax(0, 1fr));
    align-items: start;
    gap: 2vh 3vw;
    min-height: 0;
    padding: 2.5vh 3vw;
    font-size: min(3.1vh, 1.95vw);
    line-height: 1.3;
  }
  header,
  .below {
    grid-column: 1 / -1;
  }
  .waiting {
    grid-row: 1 / -1;
    place-self: center;
    font-size: 1.6em;
    text-align: center;
  }
  h1 {
    font: 700 1.65em / 1.15 var(--font-display);
    font-variant-numeric: lining-nums;
  }
  .fit {
    display: flex;
    align-items: start;
    justify-content: center;
    height: 100%;
    overflow: hidden;
  }
  .fit > div {
    flex: none;
    padding: var(--s-2);
    font-size: var(--text-2);
    transform-origin: top;
  }
  .stage {
    display: flex;
    justify-content: space-between;
    gap: 1em;
    padding: 0.5em 0.8em;
    border-radius: var(--r-control);
    background: var(--valley);
    color: var(--on-valley);
    font-size: 1.3em;
  }
</style>
