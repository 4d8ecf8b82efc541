<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { useCast } from '../parts/cast.ts';
  import type { DawnBattle } from './battle.ts';
  import type { ChargeGround } from './layout.ts';
  import Troops from './Troops.svelte';

  /** The attacking armies run at the red camp. When `charging` ends, those that are too few fall, and after a defeat the rest turn back. */
  interface Props {
    battle: DawnBattle;
    field: ChargeGround;
    charging: boolean;
    /** There is room for whole armies, their hours and the red army's defenders. */
    massed?: boolean;
    /** No attack follows this one. */
    isOver?: boolean;
  }
  let { battle, field, charging, massed = false, isOver = !charging }: Props = $props();

  const RAYS = 14;
  /** The size of an arrow's head, in pixels. */
  const HEAD = 22;
  /** The arrow's half width at the camp, in pixels. */
  const BROAD = 13;
  /** The same at its neck. */
  const NECK = 7;

  const uid = $props.id();
  const cast = useCast();

  const { red, size, horizon } = $derived(field);
  const rays = $derived.by(() => {
    const corner = (step: number) =>
      `${horizon * Math.cos((step * Math.PI) / RAYS)} ${horizon * Math.sin((step * Math.PI) / RAYS)}`;
    return Array.from({ length: RAYS }, (_, i) => `M0 0L${corner(2 * i)}L${corner(2 * i + 1)}Z`).join('');
  });

  /** An arrow along the x axis, which is turned so that it runs from a camp to just before the red one. */
  function attackFrom(seat: Seat) {
    const { x, y } = field.gateOf(seat);
    const dx = red.x - x;
    const dy = red.y - y;
    const way = Math.hypot(dx, dy) || 1;
    const tip = Math.max(HEAD + 6, way - field.palisade);
    const neck = tip - HEAD;
    const bend = (Math.sign(dx) * tip) / 9;
    const at = (gone: number) => ({ x: x + (dx * gone) / way, y: y + (dy * gone) / way });
    return {
      tip,
      from: at(0),
      to: at(Math.max(0, tip - (massed ? 42 : 38) * size)),
      back: at(tip / 5),
      front: at(tip + 4),
      transform: `translate(${x} ${y}) rotate(${(Math.atan2(dy, dx) * 180) / Math.PI})`,
      d: `M0 ${BROAD}Q${neck / 2} ${NECK + bend} ${neck} ${NECK}V${2 * NECK}L${tip} 0L${neck} ${-2 * NECK}V${-NECK}Q${neck / 2} ${bend - NECK} 0 ${-BROAD}Z`,
    };
  }
</script>

{#if battle.won && !charging && horizon > 0}
  <radialGradient id="{uid}-sun" gradientUnits="userSpaceOnUse" cx="0" cy="0" r={horizon}>
    <stop offset="0.12" stop-opacity="0" /><stop offset="0.25" /><stop offset="1" stop-opacity="0" />
  </radialGradient>
  <path class="rays" d={rays} transform="translate({red.x} {red.y})" fill="url(#{uid}-sun)" />
{/if}
{#each battle.orders.filter(({ fate }) => fate !== 'stays') as { seat, fate, hour } (seat)}
  {const { tip, transform, d, from, to, back, front } = $derived(attackFrom(seat))}
  {const repelled = $derived(fate === 'repelled' && !charging)}
  {const retreats = $derived(fate === 'attacks' && isOver && !battle.won)}
  {const army = $derived(cast.army(seat))}
  {const turned = $derived(from.x > red.x)}
  <g {transform}>
    <path class={['arrow', `a${army}`, { repelled, retreats }]} {d} />
    {#if repelled && !massed}<path class="cross" d="M{tip - 16} -10l20 20m0 -20l-20 20" />{/if}
  </g>
  {#if size > 0}
    {const { x, y } = $derived(retreats ? back : to)}
    <g class={{ retreating: retreats }} style:transform="translate({x}px, {y}px) scale({size})">
      <g class="march" style:--x="{(from.x - to.x) / size}px" style:--y="{(from.y - to.y) / size}px">
        <Troops
          {army}
          turned={turned !== retreats}
          {massed}
          hour={massed ? hour : undefined}
          pose={charging ? 'marching' : repelled ? 'fallen' : battle.won ? 'cheering' : 'standing'}
        />
      </g>
    </g>
  {/if}
  {#if repelled && massed}
    <g transform="translate({front.x} {front.y}) scale({size})">
      <g class="sally" style:--x="{red.x - front.x}px" style:--y="{red.y - front.y}px">
        <Troops army={null} turned={!turned} pose={isOver ? 'cheering' : 'standing'} massed />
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
  .march {
    animation: march var(--t-charge, var(--t-mark)) ease-in;
  }
  .retreating {
    transition: transform var(--t-charge, var(--t-mark));
  }
  .sally {
    animation: march var(--t-seal) ease-out;
  }
  @keyframes march {
    from {
      transform: translate(var(--x), var(--y));
    }
  }
  .repelled,
  .retreats {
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
</style>
