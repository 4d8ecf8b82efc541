<script lang="ts">
  /** What the red army has left to spend, in words and as a counter for each move. Below 0, it is over its budget. */
  let { left, budget, words }: { left: number; budget: number; words: string } = $props();

  const PER_ROW = 10;
</script>

<div class="allowance">
  <p class={['bold small', { 'fault-text': left < 0 }]} role="status">{words}</p>
  {#if left >= 0}
    <div class={['counters', { many: budget > PER_ROW }]} style:--columns={Math.min(budget, 2 * PER_ROW)}>
      {#each { length: budget }, i (i)}<i class={{ spent: i >= left }}></i>{/each}
    </div>
  {/if}
</div>

<style>
  .allowance {
    display: grid;
    gap: 2px;
    max-width: 9.5em;
  }
  p {
    line-height: 1.2;
  }
  .counters {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1.125rem));
    gap: 2px;
    width: 0;
    min-width: 100%;
  }
  i {
    aspect-ratio: 1;
    border: 1px solid var(--captured);
    border-radius: var(--r-round);
    background: var(--captured);
    forced-color-adjust: none;
    transition: background var(--t-mark);
  }
  .many i {
    height: 0.75rem;
    aspect-ratio: auto;
  }
  .spent {
    background: transparent;
    opacity: 0.6;
  }
  @media (min-width: 62rem) {
    .allowance {
      max-width: none;
    }
  }
</style>
