<script lang="ts">
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { Headline } from '../../ui/words/protocol-words.ts';

  let { headline }: { headline: Headline } = $props();

  const { words, lang, won, tone, idea } = $derived(headline);
</script>

{#snippet taught()}
  {#if idea !== undefined}<p class="idea breaks" lang={idea.lang}>{idea.words}</p>{/if}
{/snippet}

<h1 class="hidden">{m.verdict_heading()}</h1>
<!-- After a missed lesson, its idea is new to the player, so it comes before the judgement, which gets no cross. -->
{#if idea !== undefined && won === false}
  {@render taught()}
  <h2 class="heading-3 breaks" {lang}>{words}</h2>
{:else}
  <header class={['line-0', tone ?? { won: won === true, lost: won === false }]}>
    {#if won !== null}
      <span class="mark">
        <Icon name={tone === 'flawed' ? 'warn' : won ? 'check' : 'close'} />
      </span>
    {/if}
    <h2 class="heading-5 breaks" {lang}>{words}</h2>
  </header>
  {@render taught()}
{/if}

<style>
  header {
    gap: var(--s-2) var(--s-3);
    padding: var(--s-3) var(--s-4);
    border: 2px solid var(--edge);
    border-radius: var(--r-control);
  }
  header h2 {
    flex: 1 1 12rem;
    min-width: 0;
    text-wrap: balance;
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
  .flawed {
    border-color: var(--away);
    background: var(--away-soft);
  }
  .mistaken {
    border: 2px dashed var(--violation);
    background: var(--violation-soft);
  }
  .mistaken .mark {
    color: var(--violation);
  }
  /* The red army's own banner, the same in both themes, with a torn edge. */
  .broken {
    --banner: #a3101b;
    --tooth: 0.75rem;
    padding: var(--s-5) var(--s-5) calc(var(--s-5) + var(--tooth));
    border: 0;
    border-radius: var(--r-control) var(--r-control) 0 0;
    background:
      conic-gradient(from 135deg at top, var(--paper) 90deg, transparent 0) bottom / calc(2 * var(--tooth)) var(--tooth)
        repeat-x,
      linear-gradient(105deg, transparent 62%, rgb(0 0 0 / 0.25) 0) var(--banner);
    color: #fff;
    print-color-adjust: exact;
  }
  .broken h2 {
    font-size: var(--text-6);
    line-height: 1.1;
  }
  /* A phone's first screen is shared with the picture and the next action. */
  @media (max-width: 36rem) {
    header {
      padding: var(--s-1) var(--s-3);
    }
    .mark {
      width: 2.25rem;
      height: 2.25rem;
    }
    header h2 {
      font-size: var(--text-4);
      line-height: 1.15;
    }
    .broken {
      --tooth: 0.5rem;
      padding: var(--s-2) var(--s-3) calc(var(--s-1) + var(--tooth));
    }
    .broken h2 {
      font-size: var(--text-4);
    }
    .broken .mark {
      display: none;
    }
  }
</style>
