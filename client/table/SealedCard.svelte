<script lang="ts">
  import type { Letter } from '../../shared/game/message-log.ts';
  import { m } from '../i18n/generated/messages.js';
  import Seal from '../parts/Seal.svelte';
  import { castHere } from '../parts/cast.ts';

  /** Shows an unopened letter. */
  let { letter, onopen }: { letter: Letter; onopen: () => void } = $props();

  const cast = castHere();
</script>

<!-- A second click target. Keyboards and screen readers use the labelled button below. -->
<button class="envelope bare-button" type="button" tabindex="-1" aria-hidden="true" onclick={onopen}>
  <svg viewBox="0 0 200 120" preserveAspectRatio="none"><path d="M0 0l100 64L200 0M0 120l72-72M200 120l-72-72" /></svg>
  <Seal army={cast.army(letter.from)} />
</button>
<button
  class="button primary main-button"
  type="button"
  aria-label={m.general_open({ who: cast.label(letter.from) })}
  onclick={onopen}
>
  {m.lesson_open()}
</button>

<style>
  .envelope {
    position: relative;
    display: grid;
    place-items: center;
    width: 11rem;
    height: 6.25rem;
    margin: 0 auto;
    border-radius: var(--r-paper);
    background: var(--slip);
    box-shadow:
      0 0 0 3px var(--lantern),
      0 0 2.2rem 0.1rem var(--lantern);
    animation: lie-down var(--t-move) var(--ease);
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    fill: none;
    stroke: var(--line);
    stroke-width: 1.2;
  }
  .envelope > :global(.seal) {
    position: relative;
    width: 3.5rem;
    height: 3.5rem;
  }
  @keyframes lie-down {
    from {
      opacity: 0;
      transform: translateY(-2.5rem) scale(0.5);
    }
  }
  @media (forced-colors: active) {
    .envelope {
      outline: 3px solid Highlight;
    }
  }
</style>
