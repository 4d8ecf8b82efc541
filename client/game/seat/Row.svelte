<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A row of stamps. Its label is shown unless the row is `bare`. */
  interface Props {
    label: string;
    bare?: boolean;
    /** Whether its step is due now, lies ahead or was missed. Its stamps work either way. */
    step?: 'current' | 'ahead' | 'missed' | undefined;
    /** How many stamps of equal width make a line. */
    columns?: number;
    children?: Snippet;
  }
  let { label, bare = false, step, columns, children }: Props = $props();
</script>

<div class={[step, { fixed: columns }]} style:--columns={columns} role="group" aria-label={label}>
  {#if !bare}<span class="eyebrow" aria-hidden="true">{label}</span>{/if}
  {@render children?.()}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
    min-height: 3rem;
  }
  /* The desk is fixed to the bottom, so a line that is added above moves no stamp. */
  .fixed {
    flex-wrap: wrap-reverse;
    min-height: 3.25rem;
  }
  /* A little under its share, so that rounding never wraps a full line. */
  .fixed > :global(*) {
    width: calc((100% + 0.375rem) / var(--columns) - 0.38rem);
  }
  .fixed > :global(.stamp) {
    flex: none;
    min-width: 0;
    height: 3.25rem;
    padding: 0;
    outline-offset: -4px;
  }
  @media (max-width: 36rem), (max-height: 500px) {
    .fixed > :global(.wordy b) {
      font-size: var(--text-1);
      line-height: 1;
    }
    .fixed > :global(.narrow small) {
      letter-spacing: -0.05em;
    }
  }
  /* A new line ignores a tap that was meant for what it has pushed up. */
  .fixed > :global(.added) {
    animation: arrive var(--t-settle) step-end;
  }
  @keyframes arrive {
    from {
      pointer-events: none;
    }
  }
  span {
    align-self: center;
    min-width: var(--label-width, 4.2rem);
  }
  /* The whole row is marked, so that no stamp in it suggests itself. */
  .current {
    border-radius: var(--r-control);
    outline: 3px solid var(--edge);
    background: var(--edge);
  }
  .missed {
    border-radius: var(--r-control);
    outline: 3px dashed var(--focus);
    outline-offset: 2px;
  }
  .current span {
    color: var(--ink);
  }
  .ahead > :global(.stamp:not([aria-pressed='true'], .due)) {
    border: 2px dashed var(--line);
    background: none;
    color: var(--ink-2);
  }
</style>
