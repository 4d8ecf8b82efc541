<script lang="ts">
  import type { Snippet } from 'svelte';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import HeaderBar from './HeaderBar.svelte';
  import { sentenceGap } from '../words/text.ts';

  interface Props {
    /** The page's title, without the name of the game. */
    title: string;
    bar?: Snippet;
    seat?: Snippet | undefined;
    /** False during play, because the table needs the full height. */
    footer?: boolean;
    children: Snippet;
  }
  let { title, bar, seat, footer = true, children }: Props = $props();
</script>

<svelte:head>
  <title>{m.page_title({ page: title })}</title>
</svelte:head>

<HeaderBar {bar} {seat} />
<main class="no-outline" id="content" tabindex="-1">{@render children()}</main>
{#if footer}
  <footer class="page-body small quiet screen-only">
    {m.footer()}{sentenceGap()}<a href={withBase('/licenses.txt')} target="_blank">{m.footer_licenses()}</a>
  </footer>
{/if}

<style>
  footer a {
    color: inherit;
  }
</style>
