<script lang="ts">
  import type { Snippet } from 'svelte';
  import { withBase } from '../../platform/browser/base.ts';
  import { rootClass } from '../../platform/browser/root-class.ts';
  import { m } from '#messages';
  import { language } from '../../platform/i18n/language.svelte.ts';
  import { terms } from '../../platform/i18n/terms.svelte.ts';
  import { theme } from '../../platform/browser/theme.svelte.ts';
  import Emblem from './Emblem.svelte';
  import Icon from './Icon.svelte';

  /** `seat`: shows the player's seat at the table below. With it, all other items move into a menu. */
  let { bar, seat }: { bar?: Snippet | undefined; seat?: Snippet | undefined } = $props();

  const uid = $props.id();
  const other = $derived(language.locale === 'en' ? 'zh' : 'en');
</script>

{#snippet settings()}
  <a class="wordmark option" href={withBase('/')}>
    <span class="trio"><Emblem army={1} /><Emblem army={2} /><Emblem army={3} /></span><span class="name">
      {m.title()}
    </span>
  </a>
  {#if bar}<div class="bar">{@render bar()}</div>{/if}
  <button
    class="button plain terms"
    title={m.terms_switch_hint()}
    aria-pressed={terms.textbook}
    onclick={() => terms.choose(!terms.textbook)}
  >
    <Icon name="cap" /><span class={{ hidden: bar && !seat }}>{m.terms_switch()}</span>
  </button>
  {#if terms.lost}
    <p class="lost floating small fault-text" role="alert">{m.terms_lost()}</p>
  {:else if terms.late}
    <p class="lost floating small" role="alert">{m.part_late()}</p>
  {/if}
  <button class="button plain" lang={other === 'zh' ? 'zh-CN' : 'en'} onclick={() => language.choose(other)}>
    {m.language_other()}
  </button>
  {#if language.lost}
    <p class="lost floating small fault-text" role="alert">{m.language_lost()}</p>
  {:else if language.late}
    <p class="lost floating small" role="alert">{m.part_late()}</p>
  {/if}
  <button
    class="button plain square"
    aria-label={theme.other === 'dark' ? m.theme_to_dark() : m.theme_to_light()}
    onclick={() => theme.switch()}
  >
    <Icon name={theme.name === 'dark' ? 'moon' : 'sun'} />
  </button>
{/snippet}

{#if seat}
  <header class="row-2 seated screen-only" {@attach rootClass('at-seat')}>
    {@render seat()}
    <button class="button plain square" aria-label={m.menu()} popovertarget="{uid}-menu"><Icon name="menu" /></button>
    <div class="menu floating line-2" id="{uid}-menu" popover>{@render settings()}</div>
  </header>
{:else}
  <header class={['row-2 screen-only', { filled: bar }]}>{@render settings()}</header>
{/if}

<style>
  header {
    position: relative;
    z-index: 2;
    min-height: 3.5rem;
    padding: 0 var(--s-5);
    border-bottom: 1px solid var(--edge);
  }
  /* A header that shows the place in the course is sticky. Other sticky elements sit below it, at `--pinned`. */
  @media not all and (max-height: 500px) {
    header:has(:global(.course-place)) {
      position: sticky;
      z-index: 4;
      top: 0;
      background: var(--paper);
    }
    :global(html.in-course) {
      --pinned: 3.5rem;
      scroll-padding-top: var(--pinned);
    }
    :global(html.in-course.at-seat) {
      --pinned: 3.25rem;
    }
  }
  .wordmark {
    font: 600 var(--text-4) / 1 var(--font-display);
    color: var(--ink);
    text-decoration: none;
    white-space: nowrap;
  }
  .trio {
    display: inline-flex;
    gap: 2px;
  }
  .trio :global(.emblem) {
    width: 1.05rem;
    height: 1.05rem;
  }
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s-2) var(--s-3);
    min-width: 0;
    padding-left: var(--s-3);
    border-left: 1px solid var(--edge);
  }
  .button {
    flex: none;
  }
  .terms {
    min-width: var(--touch);
    margin-left: auto;
    padding: 0 var(--s-2);
  }
  .button.terms[aria-pressed='true'] {
    background: var(--ink);
    color: var(--raised);
    text-decoration: none;
  }
  .lost {
    position: absolute;
    top: calc(100% + var(--s-1));
    right: var(--s-2);
    padding: var(--s-2) var(--s-3);
  }
  /* No bottom border: the header blends into the far hill, which has the paper colour. */
  .seated {
    min-height: 3.25rem;
    padding: 0 0.25rem 0 1rem;
    border-bottom: 0;
  }
  .seated :global(.who > .badge) {
    width: 2rem;
    height: 2rem;
  }
  .seated > .button {
    margin-left: auto;
  }
  .seated > :global(p + .button) {
    margin-left: 0;
  }
  .menu {
    position: fixed;
    inset: 3.25rem var(--s-2) auto auto;
    width: min(24rem, calc(100vw - 1rem));
    max-height: calc(100dvh - 4rem);
    margin: 0;
    padding: var(--s-3) var(--s-4) var(--s-4);
    overflow: auto;
  }
  .menu .wordmark {
    flex-basis: 100%;
  }
  .menu .terms {
    margin: 0 auto 0 0;
  }
  .menu .bar {
    flex: 1 1 100%;
    flex-wrap: wrap;
    order: 1;
    padding: var(--s-3) 0 0;
    border: 0;
    border-top: 1px solid var(--edge);
  }
  /* The icon replaces the switch's label, except in the menu. Screen readers still read the label. */
  @media (max-width: 36rem) {
    header > .terms span {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  /* On a narrow page the emblems replace the name. Screen readers still read the name. */
  @media not all and (min-width: 62rem) {
    .filled .name {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    header:not(.seated) {
      gap: 0;
      padding: 0 var(--s-1) 0 var(--s-3);
    }
    header:not(.seated) .button {
      padding: 0 var(--s-2);
    }
    .filled .bar {
      margin-left: var(--s-2);
      padding-left: var(--s-2);
    }
    /* In projector mode, a switch is too wide to share a row. */
    :global([data-projector]) .filled {
      flex-wrap: wrap;
    }
    :global([data-projector]) .filled .bar {
      order: 1;
      flex-basis: 100%;
      margin: 0;
      padding: 0 0 var(--s-2);
      border: 0;
    }
    :global([data-projector]) .filled .button {
      white-space: nowrap;
    }
  }
  /* A room's code must fit beside “English”, which is wider than “中文”. */
  @media (max-width: 36rem) {
    .filled .bar {
      gap: var(--s-1);
      margin-left: var(--s-1);
    }
    header.filled:not(.seated) .button {
      padding: 0 var(--s-1);
    }
  }
  /* With large text, or on the narrowest screens, the switches take a second row. */
  header:not(.seated, .filled) {
    flex-wrap: wrap;
  }
</style>
