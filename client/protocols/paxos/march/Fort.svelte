<script lang="ts">
  import { STAR_PATH } from '#client/ui/parts/drawings.ts';
  import type { FortTile } from './tiles.ts';

  /**
   * One fort's drawing, standing on the bottom edge of its box. The walls, the ruin and the banner are always there, so
   * that a fall is a transition: it plays when the tile changes, and never when a page opens.
   */
  let { tile }: { tile: FortTile } = $props();

  const { look, army, note, icon, star } = $derived(tile);
  const count = $derived(/^\d+$/.test(note) ? note : null);
</script>

<svg class={[look, `a${army}`]} viewBox="-30 -29 60 29" preserveAspectRatio="xMidYMax meet" aria-hidden="true">
  <g class="banner">
    <path d="M-3 -2V-27" />
    <path class="cloth" d="M-3 -26q4 -1.5 8.5 0t9 0l-3 5.5l3 5.5q-4.5 1.5 -9 0t-8.5 0z" />
    {#if army > 0}<use href="#emblem-{army}" x="-1" y="-25.7" width="10" height="10" />{/if}
  </g>
  <g class="ruin">
    <path class="stone" d="M-13 0l.5 -12h2.5v2.5h2l1.5 4h3l2 2l3 -1.5l3 1.5l2.5 -4h2.5v2h3L13 0z" />
    <path class="mortar" d="M-12.5 -6h4m-2 0v3m-2 0h7M7 -3h5.5m-3 0v3" />
    <path class="stone" d="M-1 0l.6 -2.2l3.4 .6V0zM14.5 0v-1.8h2.5V0z" />
  </g>
  <g class="keep">
    <path class="stone" d="M-7 0V-19h2.5v-2h3v2h3v-2h3v2H7V0z" />
    <path class="opening" d="M-3 0v-3a3 3 0 0 1 6 0v3z" />
    {#if look === 'chosen'}
      <use href="#lozenge" x="-5.5" y="-18" width="11" height="11" />
    {:else if look === 'lost'}
      <path d="M1 -19l-3 4.5l4 3l-3 3l1 3" />
    {:else if army > 0}
      <use href="#emblem-{army}" x="-5.5" y="-18" width="11" height="11" />
    {/if}
  </g>
  {#each [-1, 1] as side (side)}
    <g transform="scale({side} 1)">
      <g class="tower">
        <path class="stone" d="M6.5 0V-18l-1 -1.5V-25h2v2h1.5v-2h2v2h1.5v-2h2v5.5l-1.5 1.5L13.5 0z" />
        <path class="mortar" d="M6.5 -18.5h7M6.5 -7h4m-1.5 0v3m-1 0h5" />
        <path class="slit" d="M9.8 -14.5v3" />
      </g>
    </g>
  {/each}
  {#if star}
    <g transform="translate(22.5 -7.5) scale(.58)">
      <path class="post" d="M0 6v7" />
      <g class={['star', star]}>
        <path class="rays" d="M0 12v5M11 4l5 2M-11 4l-5 2M7 -9l3 -4M-7 -9l-3 -4" />
        <path class="outline" d={STAR_PATH} transform="translate(-12 -12)" />
        <g class="prize"><path d={STAR_PATH} transform="translate(-12 -12)" /></g>
      </g>
    </g>
  {/if}
  {#if icon !== undefined && icon !== 'slip'}
    <use class="sign" href="#i-{icon}" x="15" y="-28" width="13" height="13" />
  {:else if look === 'ready'}
    <g class="envelope" transform="translate({count === null ? 11 : 7} -26)">
      <rect width="15" height="10.5" rx="1" />
      <path d="M.5 .5l7 5.5l7 -5.5" />
      {#if count !== null}
        <circle cx="16" cy="5" r="6" />
        <text x="16" y="5" dy=".35em" font-size={count.length > 1 ? 7.5 : 9.5}>
          {count}
        </text>
      {/if}
    </g>
  {/if}
</svg>

<style>
  svg {
    --stone: var(--raised);
    --pen: var(--ink-2);
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: visible;
    fill: none;
    stroke: var(--pen);
    stroke-width: 0.9;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  use,
  text {
    stroke: none;
  }
  .stone {
    fill: var(--stone);
  }
  .mortar {
    stroke-width: 0.45;
  }
  .slit,
  .post {
    stroke-width: 1.4;
  }
  .opening {
    fill: var(--pen);
  }
  .sign {
    color: var(--pen);
  }
  .ready {
    --pen: var(--action);
  }
  .ready .tower {
    --stone: var(--action);
  }
  .ready .tower :is(.slit, .mortar) {
    stroke: var(--on-action);
  }
  .chosen {
    --stone: var(--chosen-soft);
    --pen: var(--ink);
  }
  .lost {
    --stone: var(--violation-soft);
    --pen: var(--violation);
  }
  .lost .tower {
    transform: skewX(-7deg);
  }

  .keep,
  .tower {
    transition:
      transform var(--t-seal) ease-in,
      opacity var(--t-move) var(--t-move);
  }
  .fallen .keep {
    opacity: 0;
    transform: scaleY(0.15);
  }
  .fallen .tower {
    opacity: 0;
    transform: skewX(-50deg) scaleY(0.25);
  }
  .ruin {
    --stone: var(--edge);
    stroke: var(--line);
    opacity: 0;
    transition: opacity var(--t-move);
  }
  .banner {
    --emblem-ink: var(--army);
    opacity: 0;
    transform: scaleY(0.2);
  }
  .banner use {
    color: var(--on-army);
  }
  .cloth {
    fill: var(--army, var(--ink-2));
    stroke: none;
  }
  .fallen .ruin,
  .fallen .banner {
    opacity: 1;
    transform: none;
  }
  .fallen .banner {
    transition:
      transform var(--t-seal) var(--t-move) cubic-bezier(0.3, 1.6, 0.6, 1),
      opacity var(--t-tap) var(--t-move);
  }

  .star {
    stroke-width: 1.6;
  }
  .outline {
    fill: var(--raised);
  }
  /* A star is green rather than gold, because gold means "chosen". */
  .prize,
  .rays {
    fill: var(--army-3);
    stroke: var(--army-3);
  }
  .prize {
    opacity: 0;
    transform: scale(3.5) rotate(-70deg);
  }
  .rays {
    transform: scale(0);
  }
  .won .prize {
    opacity: 1;
    transform: none;
    transition:
      transform var(--t-seal) var(--t-move) ease-in,
      opacity var(--t-move) var(--t-move);
  }
  .won .rays {
    opacity: 0;
    transform: scale(2);
    transition:
      transform var(--t-mark) var(--t-mark) var(--ease),
      opacity var(--t-mark) var(--t-mark) ease-in;
  }

  .envelope rect {
    fill: var(--slip);
  }
  .envelope circle {
    fill: var(--action);
    stroke: var(--slip);
  }
  text {
    fill: var(--on-action);
    font-family: var(--font-body);
    font-weight: 700;
    letter-spacing: -0.5px;
    text-anchor: middle;
  }
</style>
