<script lang="ts">
  import { PACKAGE_FILE } from '#shared/wire/page-addresses.ts';
  import { withBase } from '../platform/browser/base.ts';
  import { m } from '#messages';
  import { language } from '../platform/i18n/language.svelte.ts';
  import Markdown from '../ui/parts/markdown/Markdown.svelte';
  import Page from '../ui/parts/Page.svelte';
  import PrintButton from '../ui/parts/PrintButton.svelte';

  const TITLES = { '/lab': () => m.lab_title(), '/lab/raft': () => m.lab_title_raft() };

  /** `texts`: the handout's files in docs/players, each of which begins with its title. */
  const { address, texts }: { address: keyof typeof TITLES; texts: { en: string; zh: string } } = $props();

  const others = $derived(Object.entries(TITLES).filter(([other]) => other !== address));
</script>

<Page title={TITLES[address]()}>
  {#snippet bar()}<a class="button plain" href={withBase('/lessons')}>{m.course_title()}</a>{/snippet}
  <article class="page-body medium stack-3">
    <h1 class="heading-6">{TITLES[address]()}</h1>
    <p class="screen-only wrap-2">
      <a class="button primary" href={withBase(`/${PACKAGE_FILE}`)} download>
        {m.lab_download({ file: PACKAGE_FILE })}
      </a>
      <PrintButton />
      {#each others as [other, title] (other)}<a class="button" href={withBase(other)}>{title()}</a>{/each}
    </p>
    <Markdown text={texts[language.locale].replace(/^# .*/, '')} reflows />
  </article>
</Page>

<style>
  article :global(.markdown h2) {
    margin-top: 1em;
  }
  article :global(table) {
    width: 100%;
  }
  /* Fits Paxos's handout on one side of a sheet, and Raft's on two. */
  @media print {
    article.medium {
      max-width: none;
      padding: 0;
      font-size: 0.69em;
    }
    h1 {
      font-size: 1.6em;
    }
    article :global(.markdown *) {
      line-height: 1.25;
    }
    article :global(.markdown h2) {
      margin-top: 0.4em;
      font-size: 1.2em;
    }
    article :global(.markdown :is(th, td, pre)) {
      padding-block: 0.3mm;
    }
  }
</style>
