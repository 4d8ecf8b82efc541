<script lang="ts">
  import { m } from '#messages';
  import Emblem from '#client/ui/parts/Emblem.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { LongLetterWords } from './long-letter-words.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';

  /** The letters that were saved, and the road as a log with its leaders. `story` is null without the record. */
  let { summary, explains }: { summary: LongLetterWords | null; explains: boolean } = $props();

  /** A longer row of envelopes is cut short. Its number still counts them all. */
  const MAX_DRAWN = 96;
</script>

{#snippet pile(label: string, count: number, isLong: boolean)}
  <dt>{label}</dt>
  <dd class="row-2">
    <b class="heading-5">{count}</b>
    <span class={['pile', { long: isLong }]} aria-hidden="true">
      {#each { length: Math.min(count, MAX_DRAWN) }, i (i)}
        <svg viewBox="0 0 14 10">
          <path d="M.5 .5h13v9H.5z" />
          <path d="M.5 .5l6.5 5l6.5 -5" />
        </svg>
      {/each}
    </span>
  </dd>
{/snippet}

<section class="card" aria-label={m.march_post_long()}>
  {#if explains}
    <div class="on-valley stack-2">
      <h3 class="heading-4">{summary?.leaders ? m.march_multi_done() : m.march_multi_idea()}</h3>
      <p>{m.march_multi_names()}</p>
      <p class="small"><b>{m.march_multi_why()}</b>{sentenceGap()}{m.march_multi_why_words()}</p>
      <p class="small"><b>{m.march_multi_when()}</b>{sentenceGap()}{m.march_multi_when_words()}</p>
      <p class="small"><b>{m.march_multi_real()}</b>{sentenceGap()}{m.march_multi_real_words()}</p>
    </div>
  {/if}
  {#if summary}
    <div class="stack-2">
      <h3 class="heading-4">{summary.title}</h3>
      <dl class="postage small">
        {@render pile(m.march_post_single(), summary.postage.fortByFort, false)}
        {@render pile(m.march_post_long(), summary.postage.long, true)}
      </dl>
      <p class="muted small">{summary.basis}</p>
      {#if summary.log.length > 0}
        <div class="log equal-columns" role="img" aria-label={summary.leaders ?? summary.duel}>
          {#each summary.log as { name, army, isContested }, i (i)}
            <span class="entry" title={name}>
              {name.charAt(0)}
              {#if army > 0}<Emblem {army} />{/if}
              {#if isContested}<Icon name="duel" />{/if}
            </span>
          {/each}
        </div>
        {#if summary.leaders}<p class="small breaks" aria-hidden="true">{summary.leaders}</p>{/if}
      {/if}
      {#if summary.duel}
        <p class="row-2 small breaks"><Icon name="duel" />{summary.duel}</p>
      {/if}
    </div>
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 19rem), 1fr));
    overflow: hidden;
    line-height: 1.3;
  }
  section > div {
    align-content: start;
    padding: var(--s-3);
  }
  .postage {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-2);
    align-items: center;
  }
  dd b {
    flex: none;
    min-width: 2ch;
    text-align: right;
  }
  .pile {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
    fill: var(--slip);
    stroke: var(--line);
    stroke-linejoin: round;
  }
  .pile svg {
    width: 14px;
    height: 10px;
  }
  .long {
    fill: var(--action);
    stroke: var(--on-action);
  }
  .log {
    border: solid var(--line);
    border-width: 1px 0 1px 1px;
  }
  .entry {
    display: grid;
    align-content: start;
    justify-items: center;
    gap: 2px;
    padding: 2px 0 var(--s-1);
    border-right: 1px solid var(--line);
    font: 700 var(--text-1) / 1.2 var(--font-display);
  }
  .entry :global(svg) {
    width: 1.125rem;
    height: 1.125rem;
  }
</style>
