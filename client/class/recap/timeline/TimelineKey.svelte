<script lang="ts">
  import { m } from '#messages';
  import LaneMark from './LaneMark.svelte';
  import './results.css';
  import type { RecapState } from '../model/recap-state.svelte.ts';

  /** Names the kinds of bar and mark that the timeline has, and switches the moves that were stopped on and off. */
  let { shown }: { shown: RecapState } = $props();

  const { games, moments } = $derived(shown.recap);
  const marks = $derived(games.flatMap((game) => game.marks));
  const results = $derived(['agreed', 'broken', 'failed'].filter((one) => games.some(({ result }) => result === one)));
  const kinds = $derived(new Set(marks.map((mark) => shown.kindOf(mark))));
  const stopped = $derived(marks.filter(({ kind }) => kind === 'stopped').length);
</script>

<div class="line-0">
  {#each results as result (result)}
    <span><i class="recap-result {result}"></i>{m.recap_key_result({ result })}</span>
  {/each}
  {#if kinds.has('made') || kinds.has('decisive')}
    <span>
      <i class="recap-result"><LaneMark kind="made" /></i>{m.recap_key_made()}
    </span>
  {/if}
  {#if kinds.has('slow')}
    <span>
      <i class="recap-result"><LaneMark kind="slow" /></i>{m.recap_key_slow()}
    </span>
  {/if}
  {#if moments.length > 0 && !shown.isFiltered}
    <span>
      <i class="recap-result"><LaneMark kind="moment" /></i>{m.recap_worth_showing()}
    </span>
  {/if}
  {#if shown.hints.length > 0}
    <span>
      <i class="recap-result"><LaneMark kind="hint" /></i>{m.recap_key_hint()}
    </span>
  {/if}
  {#if stopped > 0}
    <label>
      <input class="small-tick-box" type="checkbox" disabled={shown.isFiltered} bind:checked={shown.showsStopped} />
      <i class="recap-result"><LaneMark kind="stopped" /></i>{m.recap_key_stopped({ count: stopped })}
    </label>
  {/if}
</div>

<style>
  div {
    column-gap: var(--s-3);
    margin-left: auto;
  }
  span,
  label {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    min-height: 1.75rem;
  }
  i {
    display: grid;
    place-content: center;
    width: 1.375rem;
    height: 1.25rem;
    border-radius: var(--r-paper);
  }
</style>
