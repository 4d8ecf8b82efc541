<script lang="ts">
  /** Soldiers in their ranks, with the origin in their middle. An army of null is the red one, which has no flag. */
  interface Props {
    army: number | null;
    pose?: 'standing' | 'marching' | 'cheering' | 'fallen';
    turned?: boolean;
    /** The whole army is drawn, and not only its front. */
    massed?: boolean;
    /** The attack time, written above the flag. */
    hour?: string | undefined;
  }
  let { army, pose = 'standing', turned = false, massed = false, hour }: Props = $props();

  /** The soldiers' positions, from back to front. The last four stand closest to the flag. */
  const RANKS = [
    [-30, -15],
    [30, -15],
    [-18, -12],
    [18, -12],
    [-37, -3],
    [37, -3],
    [-29, 11],
    [29, 11],
    [-19, 20],
    [-6, 22],
    [7, 22],
    [20, 20],
    [-24, -2],
    [24, -2],
    [-13, 8],
    [13, 8],
  ] as const;
</script>

<g class={['troops', army === null ? 'red' : `a${army}`, pose]}>
  {#each RANKS.slice(massed ? 0 : -4) as [x, y], i (i)}
    <g transform="translate({x} {y}) scale({turned ? -1 : 1} 1)" style:--rank={(7 * i) % 5}>
      <path class="soldier" d="M-4.5 9l1 -6l-1 -7h8l-1 7l1.5 6h-2.6l-1.9 -5l-1.4 5zM-0.5 -12a3.5 3.5 0 1 0 0.1 0z" />
      <path class="spear" d="M3 -1h3M6 8v-22l-1.2 -2.5l1.2 -3.5l1.2 3.5l-1.2 2.5" />
    </g>
  {/each}
  {#if army !== null}
    <g class="standard" style:--emblem-ink="var(--army-{army}, var(--ink-2))">
      <use href="#shield" x="-17" y="-26" width="34" height="34" />
      <use class="emblem-face" href="#emblem-{army}" x="-11.5" y="-21.5" width="23" height="23" />
    </g>
  {/if}
  {#if hour !== undefined}<rect x="-24" y="-48" width="48" height="20" rx="2" /><text y="-32.5">{hour}</text>{/if}
</g>

<style>
  .red {
    --slip: var(--valley-deep);
    color: var(--red-on-valley);
  }
  .soldier {
    fill: currentColor;
    stroke: var(--slip);
    stroke-width: 2.2;
    stroke-linejoin: round;
    paint-order: stroke;
  }
  .spear {
    fill: none;
    stroke: var(--on-valley-2);
  }
  .emblem-face {
    color: var(--on-army);
  }
  rect {
    fill: var(--slip);
    stroke: currentColor;
    stroke-width: 1.5;
  }
  text {
    fill: var(--ink);
    font: 700 var(--text-2) var(--font-display);
    text-anchor: middle;
  }
  path,
  .standard {
    transition:
      transform var(--t-mark) cubic-bezier(0.6, -0.5, 0.7, 1),
      opacity var(--t-mark);
    transition-delay: calc(var(--rank, 5) * var(--t-tap));
  }
  .fallen :is(path, .standard) {
    opacity: 0.5;
    transform: translateY(10px) rotate(-95deg);
  }
  .fallen text {
    text-decoration: line-through;
  }
  @media (prefers-reduced-motion: no-preference) {
    .marching path {
      animation: hop 0.32s calc(var(--rank) * -0.07s) steps(2) infinite alternate;
    }
    .cheering path {
      animation: hop 0.3s calc(var(--rank) * 0.08s) 6 alternate;
    }
  }
  @keyframes hop {
    to {
      transform: translateY(-4px) rotate(4deg);
    }
  }
</style>
