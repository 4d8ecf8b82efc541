<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A collapsible card. Its content is created each time it opens. With `kept`, the content always exists. */
  interface Props {
    heading: string | Snippet;
    beside?: string;
    level?: 2 | 3 | 4;
    open?: boolean;
    kept?: boolean;
    children: Snippet;
  }
  let { heading, beside = '', level = 3, open = $bindable(false), kept = false, children }: Props = $props();
</script>

<details class="card" bind:open>
  <summary>
    <svelte:element this={`h${level}`} class="heading-4">
      {#if typeof heading === 'string'}{heading}{:else}{@render heading()}{/if}
    </svelte:element>
    {#if beside !== ''}<span class="quiet">{beside}</span>{/if}
  </summary>
  {#if open || kept}{@render children()}{/if}
</details>

<style>
  .card {
    min-width: 0;
    padding: 0 var(--s-4);
  }
  .card[open] {
    padding-bottom: var(--s-4);
  }
  summary {
    display: flex;
    align-items: center;
    gap: var(--s-3);
    min-height: 3rem;
    padding: var(--s-1) 0;
    cursor: pointer;
  }
  summary::before {
    flex: none;
    content: '';
    width: 0.5rem;
    height: 0.5rem;
    border: solid currentColor;
    border-width: 0 2px 2px 0;
    transform: rotate(-45deg);
  }
  [open] > summary::before {
    transform: translateY(-0.15rem) rotate(45deg);
  }
</style>
