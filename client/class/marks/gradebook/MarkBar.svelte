<script lang="ts">
  import { LOW_MARK } from '#shared/class/marks/gradebook.ts';

  /** A mark with a bar on the scale of the histogram above it. A remark takes the bar's place. */
  let { mark, remark = '', isAverage = false }: { mark: number; remark?: string; isAverage?: boolean } = $props();

  const isLow = $derived(mark < LOW_MARK);
</script>

<span class={['mark', { isLow, isAverage }]}>
  <span class="figure">{mark}</span>
  {#if remark === ''}
    <span class="bar" style:width="{Math.min(100, mark)}%"></span>
  {:else}
    <span class="remark">{remark}</span>
  {/if}
</span>

<style>
  .mark {
    display: grid;
    flex: 1;
    grid-template-columns: var(--gutter) minmax(0, 14rem);
    align-items: center;
  }
  .figure {
    justify-self: start;
    min-width: 3ch;
    text-align: end;
  }
  .bar {
    height: 0.5em;
    border-radius: 2px;
    background: var(--ruling);
    forced-color-adjust: none;
  }
  .remark {
    color: var(--ink-2);
    font-size: min(1em, var(--text-1));
  }
  :is(.isAverage, .isLow) .figure {
    font-weight: 700;
  }
  .isAverage .bar {
    background: var(--valley-line);
  }
  .isLow {
    color: var(--away);
  }
  .isLow .bar {
    background: var(--away);
  }
  .isLow .remark {
    justify-self: start;
    padding: 1px var(--s-2);
    border-radius: 4px;
    background: var(--away-soft);
    color: inherit;
    font-weight: 600;
  }
</style>
