<script lang="ts">
  import type { Tile } from '../tiles.ts';

  /** The army from close by. The view follows it from fort to fort, and the sun rises as it goes. */
  interface Props {
    tiles: readonly Tile[];
    run: number;
    /** The army has come up against the next fort, if there is one. */
    halted: boolean;
  }
  let { tiles, run, halted }: Props = $props();

  const SPACING = 210;
  const isBarred = $derived(halted && run < tiles.length);
  const at = $derived(isBarred ? run : Math.max(-0.6, run - 1));
</script>

<svg viewBox="-170 -170 300 200" preserveAspectRatio="xMidYMax meet" aria-hidden="true">
  <circle class="sun" cx="-105" r="38" style:transform="translateY({-10 - (95 * run) / tiles.length}px)" />
  <path class="hills" d="M-900 0V-30{'q70 -50 140 0t140 0'.repeat(10)}V0z" style:transform="translateX({-50 * at}px)" />
  <g style:transform="translateX({-SPACING * at}px)">
    {#each tiles as { name, army, look }, i (i)}
      <g class={['fort', look]} transform="translate({i * SPACING})">
        {#if army > 0}
          <g class="banner a{army}">
            <path class="cloth" d="M0 -60V-150H56L46 -132L56 -114H0" />
            <use href="#emblem-{army}" x="10" y="-145" width="26" height="26" />
          </g>
        {/if}
        <path class="wall" d="M-54 0V-92h10v8h8v-8h10v20h10v-8h11v8h10v-8h11v8h10v-20h10v8h8v-8h10V0z" />
        <path class="gate" d="M-15 0V-22a15 15 0 0 1 30 0V0z" />
        <text y="-47">{name}</text>
      </g>
    {/each}
  </g>
  <path class="ground" d="M-2000 0H2000V40H-2000z" />
  <g class={['army', { barred: isBarred, cheering: halted && !isBarred }]}>
    {#each { length: 5 }, i (i)}
      <g transform="translate({-150 + 19 * i} {-20 + 6 * (i % 2)}) scale(2)">
        <path style:--turn={i} d="M5 1a2.3 2.3 0 1 0 .1 0zM2.5 6h5v5l1.5 5h-2l-2-4l-2 4h-2l1.5-5zM9.5 -3h.7v17h-.7z" />
      </g>
    {/each}
  </g>
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
  svg > * {
    transition: transform 0.45s ease-in-out;
  }
  .sun {
    fill: #f3c9a5;
  }
  .hills {
    fill: var(--valley);
  }
  .ground,
  .gate {
    fill: var(--valley-deep);
  }
  .wall {
    fill: #3d4e73;
  }
  text {
    fill: var(--on-valley);
    font: 700 19px var(--font-display);
    text-anchor: middle;
  }
  .fallen .gate {
    fill: var(--lantern);
    transition: fill 0.2s 0.3s;
  }
  .chosen .wall {
    fill: var(--chosen-soft);
  }
  .lost .wall {
    fill: var(--violation-soft);
  }
  .chosen text,
  .lost text {
    fill: var(--ink);
  }
  .cloth {
    fill: var(--raised);
    stroke: currentcolor;
    stroke-width: 3;
    stroke-linejoin: round;
  }
  .banner {
    animation: hoist 0.4s 0.2s cubic-bezier(0.3, 1.6, 0.6, 1) backwards;
  }
  .army path {
    fill: var(--lantern);
    animation: hop 0.2s calc(var(--turn) * -70ms) infinite alternate;
  }
  .cheering path {
    --hop: -7px;
    animation-duration: 0.3s;
  }
  .barred {
    animation: recoil 0.7s 0.4s;
  }
  .barred path {
    animation: none;
  }
  @keyframes hoist {
    from {
      opacity: 0;
      transform: translateY(60px);
    }
  }
  @keyframes hop {
    to {
      transform: translateY(var(--hop, -1.5px));
    }
  }
  @keyframes recoil {
    35% {
      transform: translateX(42px);
    }
    60% {
      transform: translateX(-12px);
    }
  }
</style>
