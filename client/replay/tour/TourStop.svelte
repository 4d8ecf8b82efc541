<script lang="ts">
  import { onMount } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import type { TourState } from './tour-state.svelte.ts';
  import { stopReason, stopWords } from './stop-words.ts';

  /** The tour's commentary on the diagram below. */
  let { guide }: { guide: TourState } = $props();

  let next: HTMLElement;

  const at = $derived(guide.at ?? 0);
  const stop = $derived(guide.stop);
  const reason = $derived(stop === null ? null : stopReason(stop));
  const last = $derived(guide.stops.length - 1);

  // Focus the Next button when the tour has just begun. Do not move the focus when the viewer returns to the tour.
  onMount(() => {
    if (guide.fresh) next.focus({ preventScroll: true });
    guide.fresh = false;
  });
</script>

<section class="tour-stop wrap-2-4" aria-label={m.tour_of({ at: at + 1, count: guide.stops.length })}>
  <div class="stop" aria-live="polite">
    <p class="eyebrow">{m.tour_of({ at: at + 1, count: guide.stops.length })}</p>
    {#if stop !== null}<p class="bold capital">{stopWords(stop)}</p>{/if}
    {#if reason !== null}<p class="muted">{reason}</p>{/if}
  </div>
  <p class="wrap-2 screen-only">
    <button class="button" aria-disabled={at === 0} onclick={() => guide.step(-1)}>{m.tour_back()}</button>
    <button class="button primary" bind:this={next} aria-disabled={at === last} onclick={() => guide.step(1)}>
      {m.tour_next()}
    </button>
    <button class="button plain" onclick={() => guide.leave()}>{m.tour_leave()}</button>
  </p>
</section>

<style>
  .tour-stop {
    position: sticky;
    top: var(--stuck, 0);
    z-index: 1;
    align-items: start;
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--action);
    background: var(--sunk);
  }
  /* Keeps the content below from jumping between stops. */
  .stop {
    flex: 1 1 24rem;
    min-height: 6.25rem;
  }
  @media (max-width: 760px) {
    .stop {
      flex-basis: 100%;
    }
  }
  @media (max-height: 400px) {
    .tour-stop {
      position: static;
    }
  }
  @media (min-height: 401px) {
    /* Keeps this panel from covering the event that it describes. */
    :global(:root:has(.tour-stop)) {
      scroll-padding-top: 8rem;
    }
  }
  @media print {
    .tour-stop {
      position: static;
    }
  }
</style>
