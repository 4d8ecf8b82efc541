<script lang="ts">
  import type { Snippet } from 'svelte';
  import { focusScreenHeading } from '../../platform/browser/keep-focus.ts';
  import { m } from '#messages';

  interface Props {
    /** Counts from 0. */
    index: number;
    count: number;
    heading: string;
    picture: Snippet;
    children: Snippet;
  }
  let { index, count, heading, picture, children }: Props = $props();
</script>

<section class="step page-body stack-3 one-column">
  <header class="stack-2">
    <div class="track" role="img" aria-label={m.finale_step({ number: index + 1, count })}>
      {#each { length: count }, at (at)}<span class={{ reached: at <= index }}></span>{/each}
    </div>
    {#key index}<h1 class="heading-4 no-outline" tabindex="-1" {@attach focusScreenHeading}>{heading}</h1>{/key}
  </header>
  <div>{@render picture()}</div>
  {#key index}<div class="task stack-2 one-column">{@render children()}</div>{/key}
</section>

<style>
  .step {
    max-width: 36rem;
    padding-block: var(--s-3);
  }
  .track {
    display: flex;
    gap: var(--s-1);
  }
  .track span {
    flex: 1;
    height: 4px;
    border-radius: var(--r-round);
    background: var(--edge);
    transition: background var(--t-move) var(--ease);
  }
  .track .reached {
    background: var(--action);
  }
  .task {
    align-content: start;
  }
  .task :global(:is(p, li)) {
    line-height: 1.4;
  }
  @media (min-width: 62rem) {
    .step {
      grid-template-columns: minmax(0, 6fr) minmax(0, 5fr);
      gap: var(--s-5) var(--s-6);
      max-width: 66rem;
      padding-block: var(--s-6);
    }
    header {
      grid-column: 1 / -1;
      gap: var(--s-5);
    }
    h1 {
      font-size: var(--text-6);
    }
    .task {
      gap: var(--s-4);
      font-size: var(--text-3);
    }
  }
  @media (forced-colors: active) {
    .track span {
      outline: 1px solid;
    }
    .track .reached {
      background: Highlight;
    }
  }
</style>
