<script lang="ts">
  import type { Snippet } from 'svelte';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';

  interface Props {
    heading: string;
    words: string;
    /** Other actions, besides the link to the home page. */
    children?: Snippet;
  }
  let { heading, words, children }: Props = $props();
</script>

<section class="stack-4" role="status">
  <h1 class="heading-6">{heading}</h1>
  <p class="muted large">{words}</p>
  <div class="wrap-2">
    {@render children?.()}
    <a class="button" href={withBase('/')}>{m.lost_home()}</a>
  </div>
</section>

<style>
  section {
    max-width: 34rem;
    margin: 0 auto;
    padding: var(--s-7) var(--s-4);
  }
  h1 {
    text-wrap: balance;
    overflow-wrap: anywhere;
  }
</style>
