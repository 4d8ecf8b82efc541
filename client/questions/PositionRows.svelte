<script lang="ts">
  import { terms } from '../i18n/terms.svelte.ts';
  import SeatName from '../parts/SeatName.svelte';
  import type { Row } from './presenter.ts';

  /** The layout of a question's position: a few sentences, and then a row for the notebook and for each letter. */
  interface Props {
    setting: readonly string[];
    rows: readonly Row[];
    /** Gives more room to the labels, where the letters are short. */
    wide?: boolean;
  }
  let { setting, rows, wide = false }: Props = $props();
</script>

<div class="position stack-2">
  <p class="muted">
    {#each setting as sentence (sentence)}<span>{sentence}</span>{/each}
  </p>
  <dl class:textbook={terms.textbook} class:wide>
    {#each rows as row, index (index)}
      <div class={row.look}>
        <dt class="capital">
          {#if 'from' in row}<SeatName who={row.from} />{:else}{row.label}{/if}
        </dt>
        <dd>{row.text}</dd>
      </div>
    {/each}
  </dl>
</div>

<style>
  .position {
    font-size: var(--text-2);
    line-height: 1.3;
  }
  p > span:not(:last-child, :lang(zh))::after {
    content: ' ';
  }
  dl {
    display: grid;
    gap: 2px;
    margin: 0;
  }
  dl > div {
    display: grid;
    grid-template-columns: var(--label-width, 6.75rem) minmax(0, 1fr);
    align-items: center;
    gap: var(--s-2);
    padding: 0.15rem var(--s-2);
    border: 1px solid var(--edge);
    border-radius: var(--r-paper);
    background: var(--slip);
  }
  dl > div:lang(zh) {
    grid-template-columns: var(--label-width, 5.75rem) minmax(0, 1fr);
  }
  /* The textbook’s names for the seats are longer. */
  .textbook > div:lang(en) {
    grid-template-columns: var(--label-width, 7.5rem) minmax(0, 1fr);
  }
  dl.wide > div:lang(en) {
    grid-template-columns: 11em minmax(0, 1fr);
  }
  dt :global(.seat) {
    display: flex;
  }
  dd {
    margin: 0;
    font-variant-numeric: lining-nums tabular-nums;
  }
  dl > .sent {
    border-color: transparent;
    background: none;
    color: var(--ink-2);
  }
  dl > .burnt {
    border-style: dashed;
    background: none;
    color: var(--ink-2);
  }
  dl > .raid {
    background: var(--violation-soft);
  }
  dl > .notebook {
    background: var(--notebook);
  }
  @media (forced-colors: active) {
    dl > .sent {
      border-color: Canvas;
    }
  }
</style>
