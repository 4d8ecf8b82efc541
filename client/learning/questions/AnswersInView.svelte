<script lang="ts">
  import type { Snippet } from 'svelte';

  /** Holds a question and its answers. Until it is answered, the page scrolls just far enough to show them all. */
  let { isAnswered, children }: { isAnswered: boolean; children: Snippet } = $props();

  let whole = $state<HTMLElement>();
  /** The height changes when the question's position has loaded. */
  let height = $state(0);

  /** Notices that are pinned to the top of the page would cover the question. */
  function noticesHeight(): number {
    const notices = document.querySelector('.sticky-top');
    return notices !== null && getComputedStyle(notices).position === 'sticky' ? notices.clientHeight : 0;
  }

  $effect(() => {
    if (height === 0 || isAnswered) return undefined;
    // Waits for a frame, because a new screen first scrolls to its top.
    const frame = requestAnimationFrame(() => {
      whole?.style.setProperty('scroll-margin-top', `${noticesHeight()}px`);
      whole?.scrollIntoView({ block: 'nearest' });
    });
    return () => cancelAnimationFrame(frame);
  });
</script>

<div class="stack-2 one-column" bind:this={whole} bind:clientHeight={height}>{@render children()}</div>
