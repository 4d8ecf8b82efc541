<script lang="ts" module>
  import { foot, HACHURE_SCALE, hachures, outline, type Point } from '../../ui/board/hill.ts';

  const [WIDTH, HEIGHT] = [450, 120];
  /** A range along the top edge with a spur for each camp, clockwise. Every card draws the same one. */
  const RANGE: readonly Point[] = [
    { x: -60, y: -40 },
    { x: WIDTH + 60, y: -40 },
    ...[22, 8, 23, 9, 25, 8, 22, 7, 20].map((y, i) => ({ x: WIDTH + 75 - 75 * i, y: y + 2 })),
  ];
  const HILL = foot(RANGE);
  const SLOPE = outline(RANGE, 3).filter(({ x, y }) => y > 0 && x > -5 && x < WIDTH + 5);
  const [BELOW, ABOVE] = [hachures(SLOPE, -11, 11, 0.7, 7), hachures(SLOPE, 0.5, 6, 0.7, 8)];
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import RedCamp from '../../ui/board/RedCamp.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import { placeLetters } from './letter-places.ts';

  /** The valley on a room's card, with the letters that are crossing it. */
  interface Props {
    card: RoomCardModel;
    far: readonly Seat[];
    near: readonly Seat[];
    showsLetters: boolean;
    /** There is room for a letter's whole text. */
    isLarge: boolean;
    children: Snippet;
  }
  let { card, far, near, showsLetters, isLarge, children }: Props = $props();

  const { words, cast } = $derived(card.protocol);
  const letters = $derived(placeLetters(showsLetters ? card.letters.filter(({ isHeld }) => !isHeld) : [], far, near));
  const paths = $derived(
    letters.map(({ from, to }) => `M${from.x * WIDTH} ${from.y * HEIGHT}L${to.x * WIDTH} ${to.y * HEIGHT}`).join(''),
  );
</script>

<div class="valley" data-cuts>
  <svg viewBox="0 0 {WIDTH} {HEIGHT}" preserveAspectRatio="none" aria-hidden="true">
    <path class="paths" d={paths} />
    {#each [0, 180] as angle (angle)}
      <g transform="rotate({angle} {WIDTH / 2} {HEIGHT / 2})">
        <path class="below" transform="scale({HACHURE_SCALE})" d={BELOW} />
        <path class="hill" d={HILL} />
        <path class="above" transform="scale({HACHURE_SCALE})" d={ABOVE} />
      </g>
    {/each}
  </svg>
  {#if isLarge && showsLetters}
    <svg viewBox="-130 -130 260 260" aria-hidden="true"><RedCamp x={0} y={0} label="" fallen={false} /></svg>
  {/if}
  {#each letters as { key, letter, at, isLabelled } (key)}
    <div
      class="way"
      class:front={isLabelled}
      style:transform="translate({at.x * 100}%, {at.y * 100}%)"
      aria-hidden="true"
    >
      <span class="letter a{cast.army(letter.from)}" class:sealed={!isLabelled}>
        {#if isLabelled}{isLarge ? words.letter(letter) : words.face(letter).title}{/if}
      </span>
    </div>
  {/each}
  <div class="words small">{@render children()}</div>
</div>

<style>
  .valley {
    position: relative;
    height: var(--valley-height);
    background: var(--valley);
    contain: strict;
  }
  svg,
  .way,
  .words {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  .hill {
    fill: var(--raised);
  }
  .below {
    fill: var(--valley-line);
  }
  .above {
    fill: var(--ink);
    opacity: 0.55;
  }
  .paths {
    stroke: var(--valley-line);
    stroke-dasharray: 2 3;
    vector-effect: non-scaling-stroke;
  }
  /* The card looks at its game twice a second. */
  @media (prefers-reduced-motion: no-preference) {
    .way {
      transition: transform 500ms linear;
    }
  }
  .letter {
    position: absolute;
    translate: -50% -50%;
    padding: 0 0.25rem;
    border-left: 3px solid var(--army);
    border-radius: var(--r-paper);
    background: var(--on-valley);
    color: var(--valley-deep);
    font-size: var(--card-text);
    line-height: 1.3;
    white-space: nowrap;
  }
  .front {
    z-index: 1;
  }
  .sealed {
    height: 0.55rem;
  }
  .words {
    display: grid;
    place-content: center;
    padding: 0 var(--s-2);
    color: var(--on-valley);
    text-align: center;
  }
</style>
