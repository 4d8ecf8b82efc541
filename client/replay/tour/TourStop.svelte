<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { reserveCaption } from '../show-event.ts';
  import type { TourState } from './tour-state.svelte.ts';

  /** The tour's commentary on the diagram. `children` says where to go after the last stop. */
  let { guide, children }: { guide: TourState; children?: Snippet } = $props();

  let next: HTMLElement;
  let height = $state(0);
  $effect(() => reserveCaption(height));

  const at = $derived(guide.at ?? 0);
  const stop = $derived(guide.stop);
  const reason = $derived(stop?.reason() ?? null);
  const last = $derived(guide.stops.length - 1);

  // Focus the Next button when the tour has just begun. Do not move the focus when the viewer returns to the tour.
  onMount(() => {
    if (guide.fresh) next.focus({ preventScroll: true });
    guide.fresh = false;
  });
</script>

<section
  class="tour-stop wrap-2-4"
  bind:offsetHeight={height}
  aria-label={m.tour_of({ at: at + 1, count: guide.stops.length })}
>
  <div class="stop" aria-live="polite">
    <p class="eyebrow">{m.tour_of({ at: at + 1, count: guide.stops.length })}</p>
    {#if stop !== null}<p class="bold capital">{stop.words()}</p>{/if}
    {#if reason !== null}<p class="muted">{reason}</p>{/if}
  </div>
  <p class="wrap-2 screen-only">
    <button class="button" aria-disabled={at === 0} onclick={() => guide.step(-1)}>{m.tour_back()}</button>
    <button
      class="button"
      class:primary={at < last}
      bind:this={next}
      aria-disabled={at === last}
      onclick={() => guide.step(1)}
    >
      {m.tour_next()}
    </button>
    <button class="button plain" onclick={() => guide.leave()}>{m.tour_leave()}</button>
    {#if at === last}{@render children?.()}{/if}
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
  /* Beside the diagram, the buttons come first, so that they stay in place while the text changes. */
  @media (min-width: 1100px) {
    .tour-stop {
      position: static;
      flex-wrap: wrap-reverse;
      align-items: end;
    }
    .stop {
      min-height: 9rem;
    }
  }
  @media (max-height: 500px) {
    .tour-stop {
      position: static;
    }
  }
  @media (min-height: 501px) and (max-width: 1099px) {
    /* Keeps this panel from covering the lanes' names and the event that it describes. */
    :global(:root:has(.tour-stop)) {
      --covered: calc(var(--stuck, 0px) + var(--talk, 0px));
      scroll-padding-top: calc(var(--covered) + 4rem);
    }
  }
  @media print {
    .tour-stop {
      position: static;
    }
  }
</style>
