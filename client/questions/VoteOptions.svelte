<script lang="ts">
  import type { DiscussionView } from '../../shared/class/discussion.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import { optionLetter } from '../words/discussion.ts';
  import { optionWords } from './words.ts';

  /** The options of a discussion, with the key and both tallies once they are revealed. It inherits its font size. */
  interface Props {
    discussion: DiscussionView;
    picked?: string | null;
    /** Makes the options buttons. */
    onpick?: ((option: string) => void) | undefined;
  }
  let { discussion, picked = null, onpick }: Props = $props();

  const { question, outcome } = $derived(discussion);
  const rounds = $derived(
    outcome === null
      ? []
      : [
          { name: m.discuss_first(), tally: outcome.first },
          { name: m.discuss_second(), tally: outcome.second },
        ].map((round) => ({ ...round, total: Object.values(round.tally).reduce((sum, count) => sum + count, 0) })),
  );
</script>

<ul aria-label={m.question_options()}>
  {#each question.options as option (option.id)}
    {@const { id } = option}
    {@const isKey = id === outcome?.question.key}
    {#snippet label()}
      <b class="letter">{optionLetter(question, id)}</b>
      <span class="text">
        {optionWords(question, option)}
        {#if isKey}<Icon name="check" /><span class="hidden">({m.question_mark_key()})</span>{/if}
      </span>
    {/snippet}
    <li>
      {#if onpick !== undefined}
        <button class="choice" class:picked={id === picked} aria-pressed={id === picked} onclick={() => onpick(id)}>
          {@render label()}
        </button>
      {:else}
        <div class="choice" class:picked={id === picked} class:key={isKey}>
          {@render label()}
          {#if id === picked}<span class="hidden">({m.question_mark_yours()})</span>{/if}
          {#if rounds.length > 0}
            <div class="tallies">
              {#each rounds as { name, tally, total } (name)}
                {@const count = tally[id] ?? 0}
                <span>{name}</span>
                <span class="track"><span style:width="{(100 * count) / Math.max(1, total)}%"></span></span>
                <b>{count}</b>
              {/each}
            </div>
          {/if}
        </div>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 0.4em;
  }
  .choice {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.1em 0.6em;
    width: 100%;
    padding: 0.3em 0.6em;
    border: 1px solid var(--edge);
    border-radius: var(--r-control);
    background: var(--slip);
    color: var(--ink);
    font: inherit;
    line-height: 1.25;
    text-align: start;
  }
  button.choice {
    min-height: 3.25rem;
    border-color: var(--ink-2);
    cursor: pointer;
  }
  .letter {
    font: 700 1.25em / 1.2 var(--font-display);
  }
  .text {
    flex: 1 1 var(--option-width, 80%);
    min-width: 0;
    font-variant-numeric: lining-nums;
    white-space: pre-line;
  }
  .text :global(.icon) {
    display: inline;
    width: 1em;
    height: 1em;
    color: var(--army-3);
    vertical-align: -0.1em;
  }
  .choice.picked {
    border-color: var(--action);
    background: var(--sunk);
    box-shadow: inset 0 0 0 2px var(--action);
  }
  .choice.key {
    border-color: var(--army-3);
    background: var(--army-3-soft);
    font-weight: 600;
  }
  .tallies {
    display: grid;
    flex: 1 1 30%;
    grid-template-columns: auto minmax(2em, 1fr) 1.8em;
    align-items: center;
    column-gap: 0.5em;
    font-size: 0.8em;
    font-weight: 400;
    font-variant-numeric: lining-nums tabular-nums;
    white-space: nowrap;
  }
  .tallies b {
    text-align: end;
  }
  .track > span {
    display: block;
    height: 0.7em;
    background: var(--ink-2);
  }
  @media (forced-colors: active) {
    .picked {
      border: 3px dashed;
    }
    .key {
      border: 4px double;
    }
    .track > span {
      forced-color-adjust: none;
      background: CanvasText;
    }
  }
</style>
