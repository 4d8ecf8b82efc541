<script lang="ts">
  import type { Setting } from '#shared/engine/game/header.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { sidesOf } from '../../ui/board/layout.ts';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { SeatCard } from './replay-part.ts';
  import SeatStanding from './SeatStanding.svelte';

  /** What a small screen's table leaves out of the board: how far each officer has come, and the notes on the generals. */
  let { setting, standing }: { setting: Setting; standing: (seat: Seat) => SeatCard | null } = $props();

  const cast = useCast();
  const { far, near } = $derived(sidesOf(cast.outline, setting.armies, cast.offstage(setting)));
</script>

<ul>
  {#each [...near, ...far.filter((seat) => standing(seat)?.note)] as seat (seat)}
    <li data-seat={seat}>
      <p><Badge {seat} size="1.25rem" /><b class="one-line" data-cuts>{cast.sentence(cast.label(seat))}</b></p>
      <SeatStanding standing={standing(seat)} brief={far.includes(seat)} />
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(6.5rem, 1fr));
    gap: var(--s-1);
  }
  p {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: var(--s-1);
    font-size: var(--text-1);
  }
</style>
