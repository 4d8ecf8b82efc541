<script lang="ts">
  import type { Setting } from '#shared/engine/game/header.ts';
  import { isAcceptor } from '#shared/engine/game/seats.ts';
  import type { LessonRole } from '#shared/learning/lessons/goals.ts';
  import Board from '../../ui/board/Board.svelte';
  import { m } from '#messages';
  import { provideCast, useCast } from '../../ui/parts/cast.ts';

  let { setting, role }: { setting: Setting; role: LessonRole | null } = $props();

  provideCast(() => setting);
  const cast = useCast();

  const seats = $derived(cast.outline.seats(setting.armies).filter((seat) => !cast.offstage(setting).includes(seat)));
  const near = $derived(role === 'red' ? seats.filter((seat) => !isAcceptor(seat)) : [role ?? 'P1']);
  const far = $derived(seats.filter((seat) => isAcceptor(seat) !== near.some(isAcceptor)));
</script>

<div class="screen-only" aria-hidden="true">
  <Board {far} {near} fog compact redAt={role === 'red' ? 0.5 : 0.7}>
    {#snippet ground({ height })}
      <text x="50%" dx={role === 'red' ? -36 : -8} y={role === 'red' ? height / 2 + 6 : height - 32}>
        {m.valley_you()}
      </text>
    {/snippet}
  </Board>
</div>

<style>
  div {
    height: 9rem;
  }
  text {
    fill: var(--on-valley);
    stroke: var(--valley);
    stroke-width: 5;
    font: 700 var(--text-2) var(--font-display);
    paint-order: stroke;
    text-anchor: end;
  }
</style>
