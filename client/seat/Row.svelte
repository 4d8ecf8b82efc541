<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A row of stamps. Its label is shown unless the row is `bare`. */
  interface Props {
    label: string;
    bare?: boolean;
    children?: Snippet;
  }
  let { label, bare = false, children }: Props = $props();
</script>

<div role="group" aria-label={label}>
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
</style>
