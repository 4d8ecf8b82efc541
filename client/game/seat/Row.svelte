<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    label: string;
    bare?: boolean;
    /** Whether its step is due now, lies ahead or was missed. Its stamps work either way. */
    step?: 'current' | 'ahead' | 'missed' | undefined;
    children?: Snippet;
  }
  let { label, bare = false, step, children }: Props = $props();
</script>

<div class={step} role="group" aria-label={label}>
  {#if !bare}<span class="eyebrow row-label" aria-hidden="true">{label}</span>{/if}
  {@render children?.()}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 0.375rem;
    min-height: 3.25rem;
  }
  span {
    align-self: center;
    min-width: var(--label-width, 4.2rem);
  }
  /* The whole row is highlighted, so that no single stamp looks like the right answer. */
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
  .ahead > :global(.stamp:not([aria-pressed='true'])) {
    border: 2px dashed var(--line);
    background: none;
    color: var(--ink-2);
  }
</style>
