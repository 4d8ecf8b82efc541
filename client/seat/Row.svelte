<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A row of stamps. Its label is shown unless the row is `bare`. */
  interface Props {
    label: string;
    bare?: boolean;
    /** Whether this row's step is the open one. The other rows recede, but work as ever. Undefined if the desk doesn't say. */
    open?: boolean | undefined;
    children?: Snippet;
  }
  let { label, bare = false, open, children }: Props = $props();
</script>

<div
  role="group"
  aria-label={label}
  aria-current={open === true ? 'true' : undefined}
  class:open
  class:shut={open === false}
>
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
  span {
    align-self: center;
    min-width: var(--label-width, 4.2rem);
  }
  .open span {
    color: var(--ink);
    font-weight: 700;
  }
  .open > :global(.stamp:not(:disabled)) {
    box-shadow: 0 3px 0 var(--action);
  }
  .shut > :global(.stamp) {
    border-color: var(--line);
    border-width: 1px;
    background: none;
    color: var(--ink-2);
  }
</style>
