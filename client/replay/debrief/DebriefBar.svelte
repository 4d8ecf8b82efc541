<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';

  interface Props {
    icon: 'eye' | 'fork' | 'host';
    words: string;
    /** Extra text that is hidden on a phone. */
    before?: string;
    after?: string;
    acts: Snippet;
  }
  let { icon, words, before = '', after = '', acts }: Props = $props();
</script>

<section class="debrief-bar spread screen-only sticky-top" aria-label={m.debrief_bar()}>
  <p class="row-2 bold">
    <Icon name={icon} />
    {#if before !== ''}<span class="more">{before}</span>{/if}
    <span>{words}</span>
    {#if after !== ''}<span class="more">{after}</span>{/if}
  </p>
  <div class="row-2">{@render acts()}</div>
</section>

<style>
  section {
    gap: var(--s-1) var(--s-3);
    min-height: 3rem;
    padding: var(--s-1) var(--s-5);
    border-bottom: 1px solid var(--edge);
    background: var(--known-soft);
  }
  p {
    min-width: 0;
  }
  div {
    flex: none;
  }
  @media not all and (min-width: 62rem) {
    section {
      flex-wrap: nowrap;
      gap: var(--s-2);
      padding: var(--s-1) var(--s-2);
    }
    .more {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    p {
      gap: var(--s-1);
      font-size: var(--text-1);
      line-height: 1.25;
    }
    div {
      gap: var(--s-1);
    }
    div :global(.button) {
      padding: 0 var(--s-2);
      font-size: var(--text-1);
    }
  }
</style>
