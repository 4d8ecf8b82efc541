<script lang="ts" generics="T extends Types">
  import type { Types } from '../../shared/puzzles/part.ts';
  import { MOST_POSITIONS } from '../../shared/puzzles/search.ts';
  import { m } from '../i18n/generated/messages.js';
  import Note from './Note.svelte';
  import type { Search } from './search.svelte.ts';

  /** A search for a break while it runs, or once it has found none. */
  let { search }: { search: Search<T> } = $props();

  const found = $derived(search.result?.found);
</script>

{#if search.progress !== null}
  <label class="stack-1">
    {m.puzzle_searching({ count: search.progress.searched, depth: search.progress.depth, most: MOST_POSITIONS })}
    <progress max={MOST_POSITIONS} value={search.progress.searched}></progress>
  </label>
{:else if found?.kind === 'none'}
  {@const most = Math.max(...found.levels)}
  <figure>
    <div class="levels" aria-hidden="true">
      {#each found.levels as count, depth (depth)}
        <i style:height="{(100 * count) / most}%" style:--order={depth / found.levels.length}></i>
      {/each}
      <b>0</b>
    </div>
    <figcaption class="small">{m.puzzle_search_levels()}</figcaption>
  </figure>
{/if}
<div class="no-gap" role="status">
  {#if search.failed}<Note tone="bad">{m.puzzle_search_failed()}</Note>
  {:else if found?.kind === 'none'}<Note tone="good">{m.puzzle_search_none({ count: found.searched })}</Note>
  {:else if found?.kind === 'limit'}<Note>{m.puzzle_search_limit({ count: found.searched })}</Note>{/if}
</div>

<style>
  progress {
    width: 100%;
    accent-color: var(--action);
  }
  figure {
    margin: 0;
    padding: var(--s-3);
    border-radius: var(--r-paper);
    background: var(--valley);
    color: var(--on-valley);
  }
  .levels {
    display: flex;
    align-items: end;
    gap: 2px;
    height: 9rem;
    margin-bottom: var(--s-2);
    border-bottom: 1px solid var(--valley-line);
  }
  i {
    flex: 1;
    min-height: 2px;
    background: var(--red-on-valley);
    transform-origin: bottom;
    forced-color-adjust: none;
  }
  b {
    padding-inline: var(--s-1);
    font: 700 var(--text-4) / 1 var(--font-display);
  }
  @media (prefers-reduced-motion: no-preference) {
    i,
    b {
      animation: rise 300ms calc(var(--order, 1) * 2s) var(--ease) backwards;
    }
  }
  @keyframes rise {
    from {
      scale: 1 0;
    }
  }
</style>
