<script lang="ts">
  import { seatNotices } from '../../platform/browser/notice-place.svelte.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { labelInName } from '../../ui/words/label-in-name.ts';

  /** Opens the notices that don't fit in the valley. The button covers the seat's `secret`, so it repeats it. */
  let { secret }: { secret: string } = $props();
</script>

{#if seatNotices.folded !== null}
  {const { words, count, isBad } = $derived(seatNotices.folded)}
  {const shown = $derived(seatNotices.isOpen ? m.board_notices({ count }) : words)}
  <button
    class={['bare-button', { bad: isBad }]}
    type="button"
    aria-label={labelInName([shown], m.board_notices({ count }))}
    aria-expanded={seatNotices.isOpen}
    onclick={() => (seatNotices.isOpen = !seatNotices.isOpen)}
  >
    <span class="lines" data-cuts data-words={shown} data-secret={secret} style:--lines={secret === '' ? 3 : 2}></span>
    <b>{count > 1 && !seatNotices.isOpen ? count : ''}<Icon name={seatNotices.isOpen ? 'up' : 'down'} /></b>
  </button>
{/if}

<style>
  button {
    position: absolute;
    inset: 2px 0 2px -0.75rem;
    display: flex;
    align-items: center;
    padding: 0 2px 0 var(--s-2);
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--away-soft);
    font-size: var(--text-1);
    outline-offset: -3px;
  }
  .bad {
    background: var(--violation-soft);
  }
  .lines {
    flex: 1;
    min-width: 0;
    line-height: 1.1;
    text-align: left;
  }
  /* Both texts are already in the page, so these copies are only drawn. */
  .lines::before {
    content: attr(data-words);
    display: -webkit-box;
    overflow: hidden;
    font-weight: 600;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: var(--lines);
    line-clamp: var(--lines);
  }
  .lines::after {
    content: attr(data-secret);
    display: block;
    overflow: hidden;
    white-space: nowrap;
  }
  b {
    display: grid;
    line-height: 1;
  }
</style>
