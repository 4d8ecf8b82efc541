<script lang="ts" generics="T extends Types">
  import type { Types } from '#shared/learning/puzzles/part.ts';
  import { MAX_POSITIONS } from '#shared/learning/puzzles/search.ts';
  import { m } from '#messages';
  import Note from './Note.svelte';
  import type { PuzzleSearch } from './search.svelte.ts';

  interface Props {
    search: PuzzleSearch<T>;
    unbroken?: (positions: { count: number }) => string;
    undecided?: (positions: { count: number }) => string;
  }
  let { search, unbroken = m.puzzle_search_none, undecided = m.puzzle_search_limit }: Props = $props();

  const found = $derived(search.result?.found);
</script>

{#if search.progress !== null}
  <label class="stack-1">
    {m.puzzle_searching({ count: search.progress.searched, depth: search.progress.depth })}
    <progress max={MAX_POSITIONS} value={search.progress.searched}></progress>
  </label>
{/if}
<div class="no-gap" role="status">
  {#if search.failed}
    <Note tone="bad">{m.puzzle_search_failed()}</Note>
  {:else if found?.kind === 'none'}
    <Note tone="good">{unbroken({ count: found.searched })}</Note>
  {:else if found?.kind === 'limit'}
    <Note>{undecided({ count: found.searched })}</Note>
  {/if}
</div>

<style>
  progress {
    width: 100%;
    accent-color: var(--action);
  }
</style>
