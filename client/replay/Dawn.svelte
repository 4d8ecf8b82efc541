<script lang="ts">
  import type { Seat } from '../../shared/game/seats.ts';
  import { gateOf, type Layout } from '../board/layout.ts';
  import { castHere } from '../parts/cast.ts';
  import type { Battle } from './replay-part.ts';

  /** The battle, on the valley's floor: an arrow for each army that attacks, and the sun's rays over a victory. */
  let { battle, layout }: { battle: Battle; layout: Layout } = $props();

  const RAYS = 14;
  /** An arrow's head, and its half width at the camp and at the neck, in pixels. */
  const [HEAD, BROAD, NECK] = [22, 13, 7];

  const uid = $props.id();
  const cast = castHere();

  const red = $derived({ x: layout.width / 2, y: layout.height / 2 });
  const rays = $derived.by(() => {
    const far = layout.width + layout.height;
    const corner = (step: number) =>
      `${far * Math.cos((step * Math.PI) / RAYS)} ${far * Math.sin((step * Math.PI) / RAYS)}`;
    return Array.from({ length: RAYS }, (_, i) => `M0 0L${corner(2 * i)}L${corner(2 * i + 1)}Z`).join('');
  });

  /** An arrow along the x axis, which is turned so that it runs from a camp to just before the red one. */
  function attackFrom(seat: Seat) {
    const { x, y } = gateOf(layout, seat);
    const [dx, dy] = [red.x - x, red.y - y];
    const tip = Math.max(HEAD + 6, Math.hypot(dx, dy) - Math.min(46, layout.height / 7));
    const [neck, bend] = [tip - HEAD, (Math.sign(dx) * tip) / 9];
    return {
      tip,
      transform: `translate(${x} ${y}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`,
      d: `M0 ${BROAD}Q${neck / 2} ${NECK + bend} ${neck} ${NECK}V${2 * NECK}L${tip} 0L${neck} ${-2 * NECK}V${-NECK}Q${neck / 2} ${bend - NECK} 0 ${-BROAD}Z`,
    };
  }
</script>

{#if battle.won}
  <radialGradient id="{uid}-sun" gradientUnits="userSpaceOnUse" cx="0" cy="0" r={Math.max(red.x, red.y)}>
    <stop offset="0.12" stop-opacity="0" /><stop offset="0.25" /><stop offset="1" stop-opacity="0" />
  </radialGradient>
  <path class="rays" d={rays} transform="translate({red.x} {red.y})" fill="url(#{uid}-sun)" />
{/if}
{#each battle.orders.filter(({ fate }) => fate !== 'stays') as { seat, fate } (seat)}
  {@const { tip, transform, d } = attackFrom(seat)}
  <g {transform}>
    <path class="arrow {fate} a{cast.army(seat)}" {d} />
    {#if fate === 'repelled'}<path class="cross" d="M{tip - 16} -10l20 20m0 -20l-20 20" />{/if}
  </g>
{/each}

<style>
  stop {
    stop-color: var(--on-valley);
  }
  .arrow {
    fill: currentColor;
    stroke: var(--slip);
    stroke-width: 1.5;
    stroke-linejoin: round;
    animation: charge var(--t-mark) var(--ease);
  }
  .repelled {
    fill: none;
    stroke: var(--on-valley);
    stroke-dasharray: 4 4;
  }
  .cross {
    stroke: var(--red-on-valley);
    stroke-width: 4;
    stroke-linecap: round;
  }
  .rays,
  .cross {
    animation: appear var(--t-mark) var(--t-mark) backwards;
  }
  @keyframes charge {
    from {
      transform: scaleX(0);
    }
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
