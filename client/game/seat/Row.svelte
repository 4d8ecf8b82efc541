<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A row of stamps. Its label is shown unless the row is `bare`. */
  interface Props {
    label: string;
    bare?: boolean;
    /** Whether its step is due now, lies ahead or was missed. Its stamps work either way. */
    step?: 'current' | 'ahead' | 'missed' | undefined;
    /** Gives every stamp the same width, however many there are. */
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
  .fixed {
    display: grid;
    grid-auto-columns: max(3.25rem, (100% + 0.375rem) / var(--columns) - 0.375rem);
    grid-auto-flow: column;
    grid-template-rows: 3.25rem;
    overflow: auto hidden;
  }
  .fixed > :global(.stamp) {
    min-width: 0;
    padding: 0;
    outline-offset: -4px;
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
