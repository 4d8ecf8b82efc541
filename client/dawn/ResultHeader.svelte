<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import type { Headline } from '../words/protocol-words.ts';

  let { headline }: { headline: Headline } = $props();
</script>

<header class:won={headline.won === true} class:lost={headline.won === false}>
  {#if headline.won !== null}<span class="mark"><Icon name={headline.won ? 'check' : 'close'} /></span>{/if}
  <div>
    <h1 class="hidden">{m.verdict_heading()}</h1>
    <h2 class="heading-5 breaks" lang={headline.lang}>{headline.words}</h2>
  </div>
</header>

<style>
  header {
    display: flex;
    align-items: center;
    gap: var(--s-3);
    padding: var(--s-3) var(--s-4);
    border: 2px solid var(--edge);
    border-radius: var(--r-control);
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
    h2 {
      font-size: var(--text-4);
      line-height: 1.15;
    }
  }
</style>
