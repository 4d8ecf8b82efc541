<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A page with one picture that the student acts on, under a caption that changes with every move. */
  interface Props {
    heading: string;
    words: string;
    children: Snippet;
    /** Buttons, for a move that isn't made in the picture. */
    action: Snippet;
  }
  let { heading, words, children, action }: Props = $props();

  let caption = $state<HTMLElement>();
  let isFirst = true;

  // The control that was pressed usually disappears, so the focus moves to the new caption.
  $effect(() => {
    void words;
    if (!isFirst) caption?.focus({ preventScroll: true });
    isFirst = false;
  });
</script>

<article>
  {#key words}
    <div class="caption stack-1 no-outline" tabindex="-1" bind:this={caption}>
      <h1 class="heading-5">{heading}</h1>
      <p class="large">{words}</p>
    </div>
  {/key}
  <div class="picture">{@render children()}</div>
  <div class="action">{@render action()}</div>
</article>

<style>
  article {
    display: grid;
    /* A picture that outgrows its aspect ratio gets taller, but no wider. */
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-3);
    max-width: 28rem;
    margin: 0 auto;
    padding: var(--s-3) var(--s-4) 0;
  }
  /* Room for the longest caption, so that the picture stays in place. */
  .caption {
    align-content: start;
    min-height: 8.5rem;
  }
  p {
    line-height: 1.35;
  }
  .picture {
    --board-size: clamp(0.75rem, 3.3vw, 0.8125rem);
    display: grid;
    justify-self: stretch;
    min-width: 0;
    aspect-ratio: 9 / 8;
  }
  .action {
    display: grid;
    align-content: start;
  }
  /* The board needs the whole width for its generals' names and cards. */
  @media (max-width: 36rem) {
    .picture {
      margin-inline: calc(-1 * var(--s-4));
      aspect-ratio: 5 / 4;
    }
  }
  @media (min-width: 62rem) {
    article {
      grid-template: 1fr 1fr / minmax(0, 3fr) minmax(0, 2fr);
      gap: var(--s-5) var(--s-7);
      max-width: 68rem;
      padding: var(--s-7) var(--s-5) 0;
    }
    .picture {
      --board-size: 1.125rem;
      grid-area: 1 / 1 / 3;
    }
    .caption {
      align-content: end;
      gap: var(--s-3);
    }
    h1 {
      font-size: var(--text-6);
    }
    p {
      font-size: var(--text-4);
    }
  }
</style>
