<script lang="ts">
  import { LOW_MARK } from '#shared/class/marks/gradebook.ts';
  import { BIN_WIDTH, type Spread } from '#shared/class/marks/spread.ts';
  import { m } from '#messages';

  /** A column's median, histogram and mean, with whom they count. `--gutter` is the width before the histogram. */
  interface Props {
    spread: Spread;
    /** Those without a mark were absent. Otherwise their work is missing. */
    isMeeting?: boolean | undefined;
  }
  let { spread, isMeeting = false }: Props = $props();

  const { count, mean, median, missing, pending } = $derived(spread);
  const tallest = $derived(Math.max(1, ...spread.bins));
  const bins = $derived(
    spread.bins.map((size, i, all) => {
      const from = i * BIN_WIDTH;
      const to = i === all.length - 1 ? 100 : from + BIN_WIDTH - 1;
      return { size, isLow: from < LOW_MARK, words: m.spread_bin({ from, to, count: size }) };
    }),
  );
  const filled = $derived(bins.filter(({ size }) => size > 0).map(({ words }) => words));
</script>

<span class="chart">
  <span class="median">
    <span class="small quiet">{m.spread_median()}</span>
    <b class="heading-4">{median ?? '–'}</b>
  </span>
  <span class="bins" role="img" aria-label={filled.join(m.list_comma())} aria-hidden={count === 0}>
    {#each bins as { size, isLow, words }, i (i)}
      <span title={words}>
        {#if size > 0}<i class={{ isLow }} style:height="{(100 * size) / tallest}%"></i>{/if}
      </span>
    {/each}
  </span>
  <span class="axis small quiet" aria-hidden="true"><span>0</span><span>100</span></span>
  <span class="counted small muted">
    <span>{mean === null ? m.spread_none() : m.spread_mean({ count, mean })}</span>
    {#if missing > 0}<b>{(isMeeting ? m.spread_absent : m.spread_missing)({ count: missing })}</b>{/if}
    {#if pending > 0}<b>{m.spread_pending({ count: pending })}</b>{/if}
  </span>
</span>

<style>
  .chart {
    display: grid;
    grid-template-columns: var(--gutter, 3.25rem) minmax(0, 14rem);
    text-align: start;
  }
  .median {
    display: grid;
    grid-row: span 2;
    align-content: center;
  }
  .axis {
    display: flex;
    justify-content: space-between;
  }
  .median > *,
  .axis > span {
    line-height: 1.1;
  }
  .bins {
    display: flex;
    gap: 2px;
    height: 1.75rem;
    border-bottom: 1px solid var(--line);
  }
  .bins > span {
    display: flex;
    flex: 1;
    align-items: end;
  }
  i {
    flex: 1;
    min-height: 3px;
    border-radius: 2px 2px 0 0;
    background: var(--valley-line);
    forced-color-adjust: none;
  }
  .isLow {
    background: var(--away);
  }
  .counted {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    gap: 0 var(--s-2);
    margin-inline-end: calc(-1 * var(--s-2));
    padding-top: 1px;
  }
  .counted > * {
    line-height: 1.15;
  }
  .counted b {
    font-weight: 600;
  }
</style>
