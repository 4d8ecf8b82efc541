<script lang="ts">
  import type { Seat } from '../../../shared/engine/game/seats.ts';
  import { castHere } from '../parts/cast.ts';
  import type { Battle } from './battle.ts';
  import { floorOf, gateOf, type Layout } from './layout.ts';

  /**
   * The battle, on the valley's floor: each army that attacks runs at the red camp. Once they are no longer `charging`,
   * those that are too few fall, and the sun's rays shine over a victory.
   */
  let { battle, layout, charging }: { battle: Battle; layout: Layout; charging: boolean } = $props();

  /** Where an army's soldiers stand around its standard, in pixels. */
  const RANKS = [
    [-24, -2],
    [24, -2],
    [-13, 8],
    [13, 8],
  ] as const;
  /** A lower valley has room only for the arrows. */
  const ROOMY = 140;
  const RAYS = 14;
  /** An arrow's head, and its half width at the camp and at the neck, in pixels. */
  const [HEAD, BROAD, NECK] = [22, 13, 7];

  const uid = $props.id();
  const cast = castHere();

  const floor = $derived(floorOf(layout));
  const red = $derived({ x: layout.width / 2, y: floor.y });
  /** Armies shrink in a low valley, so that they don't cover each other. */
  const size = $derived(Math.min(1, Math.max(0.7, floor.depth / 260), layout.height / 260));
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
    const tip = Math.max(HEAD + 6, Math.hypot(dx, dy) - Math.min(46, floor.depth / 7));
    const [neck, bend] = [tip - HEAD, (Math.sign(dx) * tip) / 9];
    const along = Math.max(0, tip - 38 * size) / (Math.hypot(dx, dy) || 1);
    return {
      tip,
      from: { x, y },
      march: { x: dx * along, y: dy * along },
      transform: `translate(${x} ${y}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`,
      d: `M0 ${BROAD}Q${neck / 2} ${NECK + bend} ${neck} ${NECK}V${2 * NECK}L${tip} 0L${neck} ${-2 * NECK}V${-NECK}Q${neck / 2} ${bend - NECK} 0 ${-BROAD}Z`,
    };
  }
</script>

{#if battle.won && !charging}
  <radialGradient
    id="{uid}-sun"
    gradientUnits="userSpaceOnUse"
    cx="0"
    cy="0"
    r={Math.min(floor.depth, Math.max(red.x, red.y))}
  >
    <stop offset="0.12" stop-opacity="0" /><stop offset="0.25" /><stop offset="1" stop-opacity="0" />
  </radialGradient>
  <path class="rays" d={rays} transform="translate({red.x} {red.y})" fill="url(#{uid}-sun)" />
{/if}
{#each battle.orders.filter(({ fate }) => fate !== 'stays') as { seat, fate } (seat)}
  {@const { tip, transform, d, from, march } = attackFrom(seat)}
  {@const repelled = fate === 'repelled' && !charging}
  {@const army = cast.army(seat)}
  <g {transform}>
    <path class={['arrow', `a${army}`, { repelled }]} {d} />
    {#if repelled}<path class="cross" d="M{tip - 16} -10l20 20m0 -20l-20 20" />{/if}
  </g>
  {#if layout.height >= ROOMY}
    <g transform="translate({from.x + march.x} {from.y + march.y}) scale({size})">
      <g
        class={['troops', `a${army}`, { fallen: repelled }]}
        style:--x="{-march.x / size}px"
        style:--y="{-march.y / size}px"
      >
        {#each RANKS as [x, y] (x)}
          <g transform="translate({x} {y})">
            <path class="soldier" d="M-5 8l2 -12h6l2 12zM0 -12a3.6 3.6 0 1 0 0.1 0zM7 8v-24" />
          </g>
        {/each}
        <g class="standard" style:--emblem-ink="var(--army-{army}, var(--ink-2))">
          <use href="#shield" x="-17" y="-26" width="34" height="34" />
          <use class="emblem-face" href="#emblem-{army}" x="-11.5" y="-21.5" width="23" height="23" />
        </g>
      </g>
    </g>
  {/if}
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
    animation: charge var(--t-charge, var(--t-mark)) ease-in;
  }
  .troops {
    filter: drop-shadow(0 0 1px var(--slip)) drop-shadow(0 0 1px var(--slip));
    animation: march var(--t-charge, var(--t-mark)) ease-in;
  }
  .soldier {
    fill: currentColor;
    stroke: currentColor;
    stroke-width: 1.2;
  }
  .emblem-face {
    color: var(--on-army);
  }
  .soldier,
  .standard {
    transition:
      transform var(--t-mark) cubic-bezier(0.6, -0.5, 0.7, 1),
      opacity var(--t-mark);
  }
  .fallen :is(.soldier, .standard) {
    opacity: 0.6;
    transform: translateY(10px) rotate(-95deg);
  }
  @keyframes march {
    from {
      transform: translate(var(--x), var(--y));
    }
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
    animation: appear var(--t-mark);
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
