<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A line of a recap's list, which leads to its move. `children` are its other controls. */
  interface Props {
    title: string;
    words: string;
    where: string;
    isCurrent: boolean;
    onopen: () => void;
    children?: Snippet;
  }
  let { title, words, where, isCurrent, onopen, children }: Props = $props();
</script>

<li class={{ current: isCurrent }}>
  <button class="bare-button breaks" aria-current={isCurrent} onclick={onopen}>
    <b>{title}</b>
    {#if words !== ''}<span>{words}</span>{/if}
    <span class="muted">{where}</span>
  </button>
  {@render children?.()}
</li>

<style>
  li {
    display: flex;
    align-items: center;
    border-bottom: 1px solid var(--edge);
  }
  .current {
    background: var(--sunk);
    box-shadow: inset 4px 0 var(--ink);
  }
  button {
    display: grid;
    flex: 1;
    min-width: 0;
    padding: 0.375rem var(--s-1) 0.375rem var(--s-3);
    color: inherit;
    font-size: var(--text-2);
    line-height: 1.25;
    text-align: start;
    outline-offset: -3px;
  }
  button:hover b {
    text-decoration: underline;
  }
  span {
    font-size: var(--text-1);
  }
</style>
