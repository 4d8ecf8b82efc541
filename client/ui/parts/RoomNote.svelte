<script lang="ts">
  import type { Snippet } from 'svelte';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';

  interface Props {
    heading: string;
    words: string;
    children?: Snippet;
  }
  let { heading, words, children }: Props = $props();
</script>

<section class="page-body narrow stack-4" role="status">
  <h1 class="heading-6 breaks">{heading}</h1>
  <p class="muted large">{words}</p>
  <div class="wrap-2">
    {@render children?.()}
    <a class="button" href={withBase('/')}>{m.lost_home()}</a>
  </div>
</section>

<style>
  section {
    padding-block: var(--s-7);
  }
  h1 {
    text-wrap: balance;
  }
</style>
