<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PosedClassQuestion } from '#shared/class/base/questions.ts';
  import PositionView from './PositionView.svelte';

  /** A question's position above its options. On a phone held sideways, they stand side by side if they have the page's width. */
  interface Props {
    question: PosedClassQuestion;
    own?: boolean;
    fillsPage: boolean;
    children: Snippet;
  }
  let { question, own = false, fillsPage, children }: Props = $props();
</script>

<div class={['stack-3 one-column', { fills: fillsPage }]}><PositionView {question} {own} />{@render children()}</div>

<style>
  @media (max-height: 500px) and (orientation: landscape) {
    .fills {
      /* Five camps need this width, and also extend into the page's margins. */
      grid-template-columns: minmax(21.5rem, 3fr) minmax(0, 2fr);
      align-items: start;
      gap: var(--s-2);
      margin: var(--s-1) -0.5rem 0;
    }
    .fills > :global(:only-child) {
      grid-column: 1 / -1;
    }
    .fills > :global(ul:not(.written)) {
      grid-template-columns: repeat(auto-fit, minmax(6rem, 1fr));
    }
    .fills > :global(ul.written:only-child) {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
