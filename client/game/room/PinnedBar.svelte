<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Keeps a page's main button at the bottom of the screen, however long the page is. */
  let { children }: { children: Snippet } = $props();

  let height = $state(0);
  $effect(() => {
    const { style } = document.documentElement;
    style.setProperty('--pinned-bar', `${height}px`);
    return () => style.removeProperty('--pinned-bar');
  });
</script>

<div class="pinned-bar stack-1 one-column screen-only" bind:offsetHeight={height}>{@render children()}</div>

<style>
  @media not all and (max-height: 500px) {
    .pinned-bar {
      position: fixed;
      z-index: 5;
      inset: auto 0 0;
      margin: 0;
      padding: var(--s-2) max(var(--s-4), 50% - 17rem);
      border-top: 1px solid var(--line);
      background: var(--raised);
    }
    /* The bar must cover neither the focus nor the end of the page. Without a bar, the variable is unset. */
    :global(html) {
      scroll-padding-bottom: calc(var(--pinned-bar) + var(--s-3));
    }
    :global(body) {
      padding-bottom: var(--pinned-bar);
    }
  }
</style>
