<script lang="ts">
  import type { Role } from '../../shared/lessons/goals.ts';
  import type { Setting } from '../../shared/game/header.ts';
  import { m } from '../i18n/generated/messages.js';
  import RedCamp from '../board/RedCamp.svelte';
  import Ground from '../map/Ground.svelte';
  import { outlookOf } from '../map/outlook.ts';
  import { castOf } from '../protocols.ts';

  /** A picture of the valley from this role's position. */
  let { setting, role }: { setting: Setting; role: Role | null } = $props();

  /** In pixels. */
  const HEIGHT = 136;
  /** The scale relative to the table's valley, small enough to show all of it. */
  const SCALE = 0.62;

  let width = $state(0);
  const frame = $derived({ width: (width || 358) / SCALE, height: HEIGHT / SCALE });
  const { army } = $derived(castOf(setting));
</script>

<div class="picture screen-only" bind:clientWidth={width}>
  <svg viewBox="0 0 {frame.width} {frame.height}" height={HEIGHT} aria-hidden="true">
    {#if role === 'red'}
      <rect width={frame.width} height={frame.height} />
      <g transform="translate({frame.width / 2} {frame.height / 2 + 10}) scale(1.6)">
        <RedCamp x={0} y={0} label="" />
        <text x={-66} y={6}>{m.valley_you()}</text>
      </g>
    {:else}
      <Ground outlook={outlookOf(setting.armies, army(role ?? 'P1'), frame, false, army('P1') === 0)} {frame} />
    {/if}
  </svg>
</div>

<style>
  .picture {
    overflow: hidden;
  }
  svg {
    display: block;
    width: 100%;
  }
  rect {
    fill: var(--valley);
  }
  text {
    fill: var(--on-valley);
    font: 700 18px var(--font-display);
    text-anchor: end;
  }
</style>
