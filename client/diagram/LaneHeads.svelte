<script lang="ts">
  import type { Picture } from '../../shared/diagram/picture.ts';
  import { isAcceptor } from '../../shared/game/seats.ts';
  import type { Cast } from '../words/protocol-words.ts';

  /** The seat label of each lane: on its left, or above it when time runs down. */
  let { cast, picture }: { cast: Cast; picture: Picture } = $props();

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
  {@const { seat, army, at } = lane}
  <g class="a{army}">
    {#if picture.turned}
      {@const role = cast.role(seat)}
      <use href="#emblem-{army}" x={at - 11} y="4" width="22" height="22" />
      <text class="seat middle" x={at} y="42">{cast.sign(seat)}</text>
      {#if isNamed(lane)}<text class="role" x={at} y="57" {...fitted(role, ROOM.role)}>{role}</text>{/if}
    {:else}
      {@const label = cast.label(seat)}
      <use href="#emblem-{army}" x="4" y={at - 12} width="24" height="24" />
      {#if picture.afar}
        <text class="seat" x="34" y={at + 6} {...fitted(label, ROOM.afar)}>{label}</text>
      {:else}
        <text class="seat near" x="33" y={at + 5} {...fitted(label, ROOM.near)}>{label}</text>
      {/if}
    {/if}
  </g>
{/each}
