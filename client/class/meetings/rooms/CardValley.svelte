<script lang="ts" module>
  import { hillFootPath, HACHURE_SCALE, hachures, outline, type Point } from '#client/ui/board/hill.ts';

  const WIDTH = 450;
  const HEIGHT = 120;
  /** The outline of the mountain range along the top edge, clockwise, with a spur for each camp. It is the same on every card. */
  const RANGE: readonly Point[] = [
    { x: -60, y: -40 },
    { x: WIDTH + 60, y: -40 },
    ...[22, 8, 23, 9, 25, 8, 22, 7, 20].map((y, i) => ({ x: WIDTH + 75 - 75 * i, y: y + 2 })),
  ];
  const HILL = hillFootPath(RANGE);
  const SLOPE = outline(RANGE, 3).filter(({ x, y }) => y > 0 && x > -5 && x < WIDTH + 5);
  const BELOW = hachures(SLOPE, -11, 11, 0.7, 7);
  const ABOVE = hachures(SLOPE, 0.5, 6, 0.7, 8);
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import RedCamp from '#client/ui/board/RedCamp.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';

  interface Props {
    card: RoomCardModel;
    far: readonly Seat[];
    near: readonly Seat[];
    showsLetters: boolean;
    isLarge: boolean;
    children: Snippet;
  }
  let { card, far, near, showsLetters, isLarge, children }: Props = $props();

  /** Where a seat's letters set out, as fractions of the valley's width and height. */
  function gateOf(seat: Seat): Point {
    const row = far.includes(seat) ? far : near;
    return { x: (row.indexOf(seat) + 0.5) / row.length, y: row === far ? 0.3 : 0.7 };
  }

  const letters = $derived(
    (showsLetters ? card.letters.filter(({ isHeld }) => !isHeld) : []).map(({ key, letter, progress }) => {
      const from = gateOf(letter.from);
      const to = gateOf(letter.to);
      const at = { x: from.x + (to.x - from.x) * progress, y: from.y + (to.y - from.y) * progress };
      return { key, army: card.protocol.cast.army(letter.from), from, to, at };
    }),
  );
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
  {#each letters as { key, army, at } (key)}
    <div class="way" style:transform="translate({at.x * 100}%, {at.y * 100}%)"><i class="a{army}"></i></div>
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
  /* The card reads its game twice a second, and the transition lasts as long. */
  @media (prefers-reduced-motion: no-preference) {
    .way {
      transition: transform 500ms linear;
    }
  }
  i {
    position: absolute;
    width: 0.9rem;
    height: 0.6rem;
    translate: -50% -50%;
    border-left: 3px solid var(--army);
    border-radius: var(--r-paper);
    background: var(--on-valley);
  }
  .words {
    display: grid;
    place-content: center;
    padding: 0 var(--s-2);
    color: var(--on-valley);
    text-align: center;
  }
  .words :global(p) {
    line-height: 1.2;
  }
</style>
