<script lang="ts">
  import type { Picture } from '../../shared/diagram/picture.ts';
  import { armyOf, isAcceptor } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import { seatLabel, seatSign } from '../words/judge.ts';

  /** The seat label of each lane: on its left, or above it when time runs down. */
  let { picture }: { picture: Picture } = $props();

  /** The room for a label, in pixels and in the Latin characters that fit it. The textbook's longer words are narrowed. */
  const ROOM = { role: [46, 7], near: [67, 9], afar: [82, 9] } as const;

  function fitted(label: string, [pixels, characters]: readonly [number, number]): Record<string, string | number> {
    return label.length > characters ? { textLength: pixels, lengthAdjust: 'spacingAndGlyphs' } : {};
  }

  /** Where lanes of one role are too close for a name each, only the first has it. */
  function isNamed({ seat, at }: Picture['lanes'][number]): boolean {
    const isJustBefore = (other: number): boolean => other < at && at - other < ROOM.role[0];
    return !picture.lanes.some((lane) => isAcceptor(lane.seat) === isAcceptor(seat) && isJustBefore(lane.at));
  }
</script>

{#each picture.lanes as lane (lane.seat)}
  {@const { seat, at } = lane}
  <g class="a{armyOf(seat)}">
    {#if picture.turned}
      {@const role = isAcceptor(seat) ? m.diagram_general() : m.diagram_officer()}
      <use href="#emblem-{armyOf(seat)}" x={at - 11} y="4" width="22" height="22" />
      <text class="seat middle" x={at} y="42">{seatSign(seat)}</text>
      {#if isNamed(lane)}<text class="role" x={at} y="57" {...fitted(role, ROOM.role)}>{role}</text>{/if}
    {:else}
      {@const label = seatLabel(seat)}
      <use href="#emblem-{armyOf(seat)}" x="4" y={at - 12} width="24" height="24" />
      {#if picture.afar}
        <text class="seat" x="34" y={at + 6} {...fitted(label, ROOM.afar)}>{label}</text>
      {:else}
        <text class="seat near" x="33" y={at + 5} {...fitted(label, ROOM.near)}>{label}</text>
      {/if}
    {/if}
  </g>
{/each}
