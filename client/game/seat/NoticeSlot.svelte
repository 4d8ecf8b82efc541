<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { seatNotices, attachNoticeSlot, type NoticeSummary } from '../../platform/browser/notice-place.svelte.ts';

  /**
   * Shows notices in the part of a phone's valley that letters and notes leave free, so they neither cover nor move anything.
   * When they don't fit, they fold into a button in the seat's bar. Each notice marks its words with `data-notice`.
   */
  let { children }: { children: Snippet } = $props();

  let list = $state<HTMLElement>();
  let width = $state(0);
  let room = $state(0);
  let needed = $state(0);
  let summary = $state.raw<NoticeSummary | null>(null);
  let comesFirst = $state(false);

  const isFolded = $derived(summary !== null && needed > room);

  function summarize(element: HTMLElement): () => void {
    function read(): void {
      const all = element.querySelectorAll('[data-notice]');
      const bad = element.querySelector('[data-notice=bad]');
      const words = (bad ?? [...all].at(-1))?.textContent.trim();
      summary = words === undefined ? null : { words, count: all.length, isBad: bad !== null };
      comesFirst = element.querySelector('[data-notice=first]') !== null;
    }
    const observer = new MutationObserver(read);
    observer.observe(element, { childList: true, characterData: true, subtree: true });
    read();
    return () => observer.disconnect();
  }

  $effect(() => {
    seatNotices.folded = isFolded ? summary : null;
    return () => (seatNotices.folded = null);
  });
  $effect(() => {
    seatNotices.isOpen = comesFirst && isFolded;
    return () => (seatNotices.isOpen = false);
  });
  $effect(() => {
    if (!isFolded) seatNotices.isOpen = false;
    else if (seatNotices.isOpen && !untrack(() => comesFirst)) list?.focus({ preventScroll: true });
  });
</script>

<svelte:window onkeydown={(event: KeyboardEvent) => pressedKey(event) === 'Escape' && (seatNotices.isOpen = false)} />

<div class="slot" bind:clientWidth={width} bind:clientHeight={room}>
  <div class={['frame', isFolded && (seatNotices.isOpen ? 'open' : 'folded')]} style:width="{width}px">
    <div
      class="notices small no-outline"
      tabindex="-1"
      bind:this={list}
      bind:offsetHeight={needed}
      {@attach attachNoticeSlot}
      {@attach summarize}
    >
      {@render children()}
    </div>
    {#if summary !== null}
      {#key `${summary.count} ${isFolded} ${room}`}<div class="settling"></div>{/key}
    {/if}
  </div>
</div>

<style>
  .slot {
    position: relative;
    flex: 1 1 0;
    width: min(100%, 34rem);
    min-height: 0;
  }
  .frame {
    --words: 8rem;
    --notice-inset: var(--s-2);
    position: absolute;
    z-index: 1;
    overflow: hidden;
    border-radius: var(--r-control);
    pointer-events: auto;
  }
  /* Screen readers still announce the words. */
  .folded {
    clip-path: inset(50%);
  }
  .folded :global(:is(a, button)) {
    visibility: hidden;
  }
  .open {
    position: fixed;
    z-index: 3;
    top: 3.25rem;
    max-height: calc(100dvh - 4rem);
    overflow-y: auto;
    box-shadow:
      0 0 0 1px var(--line),
      var(--lift-2);
  }
</style>
