<script lang="ts">
  import type { Letter } from '../../shared/game/message-log.ts';
  import { m } from '../i18n/generated/messages.js';
  import type { Point } from '../board/hill.ts';
  import Seal from '../parts/Seal.svelte';
  import { castHere } from '../parts/cast.ts';

  /** An unopened letter at the player's camp. A click opens it. */
  interface Props {
    letter: Letter;
    /** In pixels. */
    place: Point;
    /** The start of the arrival animation, relative to `place`. */
    from: Point;
    /** The letter has just arrived, so it is animated. */
    moves: boolean;
    onopen: () => void;
  }
  let { letter, place, from, moves, onopen }: Props = $props();

  const cast = castHere();
</script>

<button
  class="bare-button"
  class:new={moves}
  type="button"
  aria-label={m.general_open({ who: cast.label(letter.from) })}
  style:left="{place.x}px"
  style:top="{place.y}px"
  style:--x="{from.x}px"
  style:--y="{from.y}px"
  onclick={onopen}
>
  <svg viewBox="0 0 48 32" aria-hidden="true"><path d="M0 0L24 18L48 0M0 32L17 13M48 32L31 13" /></svg>
  <Seal army={cast.army(letter.from)} />
</button>

<style>
  button {
    position: absolute;
    display: grid;
    place-items: center;
    width: 3rem;
    height: var(--touch);
    margin: -1.375rem 0 0 -1.5rem;
    padding: 0;
  }
  svg {
    grid-area: 1 / 1;
    width: 3rem;
    height: 2rem;
    border-radius: var(--r-paper);
    background: var(--slip);
    box-shadow:
      0 0 0 2px var(--lantern),
      0 0 1.1rem 0.15rem var(--lantern);
    fill: none;
    stroke: var(--line);
  }
  button > :global(.seal) {
    grid-area: 1 / 1;
    z-index: 1;
    width: 1.35rem;
    height: 1.35rem;
  }
  @media (prefers-reduced-motion: no-preference) {
    .new {
      animation: come var(--t-mark) var(--ease);
    }
  }
  @keyframes come {
    from {
      opacity: 0;
      transform: translate(var(--x), var(--y)) scale(0.5);
    }
  }
  @media (forced-colors: active) {
    svg {
      outline: 2px solid Highlight;
    }
  }
</style>
