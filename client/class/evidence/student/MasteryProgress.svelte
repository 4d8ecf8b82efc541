<script lang="ts">
  import { masteredIn, type Mastery } from '#shared/class/evidence/mastery.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { conceptWords } from '#client/ui/words/by-id.ts';

  /** For each concept, a dot for each right answer needed in a row. The concept of the question on screen is named. */
  let { mastery, current }: { mastery: Mastery; current: Concept } = $props();

  const { inARow, runs } = $derived(mastery);
  const run = $derived(runs[current] ?? 0);
</script>

<div class="stack-1">
  <div class="wrap-2" aria-hidden="true">
    {#each Object.entries(runs) as [concept, length] (concept)}
      <span class={{ current: concept === current, 'soft-good': length === inARow }}>
        {#each { length: inARow }, i}<i class={{ right: i < length }}></i>{/each}
      </span>
    {/each}
  </div>
  <p class="spread wrap-0-3 small" role="status">
    <b>{(run === inARow ? m.mastery_done : m.mastery_run)({ concept: conceptWords(current), run, inARow })}</b>
    {m.mastery_count({ count: masteredIn(mastery).length, all: Object.keys(runs).length })}
  </p>
</div>

<style>
  span {
    display: flex;
    gap: 3px;
    padding: 3px;
    border-radius: var(--r-round);
    background: var(--sunk);
  }
  .current {
    outline: 2px solid var(--ink);
  }
  i {
    width: 0.55rem;
    height: 0.55rem;
    border: 1px solid var(--line);
    border-radius: 50%;
    forced-color-adjust: none;
  }
  .right {
    border-color: var(--army-3);
    background: var(--army-3);
  }
</style>
