<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    words: string;
    picture: Snippet;
    /** The card's buttons and links. */
    children: Snippet;
  }
  let { title, words, picture, children }: Props = $props();
</script>

<li>
  <svg viewBox="0 0 100 84" aria-hidden="true">{@render picture()}</svg>
  <h2 class="heading-4">{title}</h2>
  <p class="muted">{words}</p>
  <div class="ways wrap-2">{@render children()}</div>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 4.75rem minmax(0, 1fr);
    gap: 0.15rem 1.1rem;
    align-content: start;
    padding: 1.1rem 0;
    border-top: 1px solid var(--edge);
  }
  svg {
    grid-row: span 3;
    width: 4.75rem;
    height: 4rem;
  }
  .ways {
    margin-top: var(--s-2);
  }
  .ways :global(.button) {
    padding: 0 0.7rem;
  }
</style>
