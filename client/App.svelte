<script lang="ts">
  import { Router } from 'sv-router';
  import { BASE_PATH } from './platform/browser/base.ts';
  import { focusContent } from './platform/browser/keep-focus.ts';
  import { pendingPage } from './platform/browser/late-page.svelte.ts';
  import { m } from '#messages';
  import { language } from './platform/i18n/language.svelte.ts';
  import PageNotices from './PageNotices.svelte';

  $effect(() => {
    // public/early.js has set it already. Setting it again would restyle the whole prerendered page.
    if (document.documentElement.lang !== language.tag) document.documentElement.lang = language.tag;
  });

  /** Handles the skip link in code, because following it would replace the URL fragment, which may hold a game. */
  function skip(event: MouseEvent): void {
    event.preventDefault();
    event.stopPropagation();
    focusContent();
  }
</script>

<a class="skip" href="#content" onclick={skip}>{m.skip()}</a>
<PageNotices />
<Router base={BASE_PATH} />
{#if pendingPage.missed}<p class="late pad-4 bold" role="alert">{m.page_late()}</p>{/if}

<style>
  .skip {
    position: absolute;
    left: var(--s-3);
    top: -4rem;
    z-index: 21;
    padding: var(--s-2) var(--s-3);
    background: var(--raised);
    color: var(--ink);
  }
  .skip:focus {
    top: var(--s-2);
  }
  .late {
    position: fixed;
    inset: auto 0 0;
    z-index: 3;
    background: var(--away-soft);
    box-shadow: var(--lift-2);
    text-align: center;
  }
</style>
