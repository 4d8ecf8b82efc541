<script lang="ts">
  import type { Road } from './roads.ts';

  /** A letter's road, as an arrow in its sender's colour. The dotted part fills up as the letter nears its addressee. */
  let { road, progress, isStopped }: { road: Road; progress: number; isStopped: boolean } = $props();
</script>

<g class="trail">
  <circle cx={road.from.x} cy={road.from.y} r="4.5" />
  <path class="behind" d={road.behind} pathLength="1" />
  <g class={['rest', { stopped: isStopped }]}>
    <path class="ahead" d={road.ahead} />
    <path class="walked" d={road.ahead} pathLength="1" style:stroke-dashoffset={1 - progress} />
    <path
      class="head"
      d="M0 0l-15 -6.5l3 6.5l-3 6.5z"
      transform="translate({road.to.x} {road.to.y}) rotate({road.arrival})"
    />
  </g>
</g>

<style>
  path {
    fill: none;
    stroke: var(--sender);
    stroke-width: 2.5;
    stroke-linecap: round;
  }
  circle,
  .head {
    fill: var(--sender);
    stroke: var(--valley-deep);
    stroke-width: 1;
  }
  .behind,
  .walked {
    stroke-dasharray: 1 2;
  }
  .behind {
    animation: draw var(--t-seal) ease-out;
  }
  .ahead {
    stroke-dasharray: 0.5 6;
  }
  .rest {
    animation: appear var(--t-mark) ease-in;
  }
  .stopped {
    opacity: 0.4;
  }
  @media (prefers-reduced-motion: no-preference) {
    .walked {
      transition: stroke-dashoffset 250ms linear;
    }
  }
  @keyframes draw {
    from {
      stroke-dashoffset: 1;
    }
  }
</style>
