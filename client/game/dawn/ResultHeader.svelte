<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { Headline } from '../../ui/words/protocol-words.ts';

  let { headline }: { headline: Headline } = $props();

  const { words, lang, won, idea } = $derived(headline);
</script>

{#snippet taught()}
  {#if idea !== undefined}<p class="idea breaks" lang={idea.lang}>{idea.words}</p>{/if}
{/snippet}

<h1 class="hidden">{m.verdict_heading()}</h1>
<!-- A lesson's idea is new to whoever missed it, so it comes before the judgement, and the miss gets no cross. -->
{#if idea !== undefined && won === false}
  {@render taught()}
  <h2 class="heading-3 breaks" {lang}>{words}</h2>
{:else}
  <header class:won={won === true} class:lost={won === false}>
    {#if won !== null}<span class="mark"><Icon name={won ? 'check' : 'close'} /></span>{/if}
    <h2 class="heading-5 breaks" {lang}>{words}</h2>
  </header>
  {@render taught()}
{/if}

<style>
  header {
    display: flex;
    align-items: center;
    gap: var(--s-3);
    padding: var(--s-3) var(--s-4);
    border: 2px solid var(--edge);
    border-radius: var(--r-control);
  }
  .idea {
    padding-left: var(--s-3);
    border-left: 4px solid var(--action);
    font: 700 var(--text-3) / 1.3 var(--font-display);
  }
  h1 + .idea {
    font-size: var(--text-4);
  }
  .mark {
    display: grid;
    flex: none;
    place-items: center;
    width: 2.75rem;
    height: 2.75rem;
    border: 2px solid;
    border-radius: var(--r-round);
    font-size: var(--text-5);
  }
  /* Success is filled and failure is an empty, dashed outline, so they differ without colour. */
  .won {
    border-color: var(--army-3);
    background: var(--army-3-soft);
  }
  .won .mark {
    border-color: var(--army-3);
    background: var(--army-3);
    color: var(--on-army);
  }
  .lost {
    border: 2px dashed var(--line);
  }
  /* A phone's first screen is shared with the stars and the next action. */
  @media (max-width: 40rem) {
    header {
      padding: var(--s-2) var(--s-3);
    }
    header h2 {
      font-size: var(--text-4);
      line-height: 1.15;
    }
  }
</style>
