<script lang="ts">
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { countStars } from '#shared/engine/game/verdict.ts';
  import { nightOf } from '#shared/engine/room/campaign.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import type { NightView } from '#shared/wire/room-view.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import { STARS_A_NIGHT } from '#client/game/room/campaign/score.ts';
  import { roomRanksOf, type RoomProgress } from '../rooms/campaign-progress.ts';
  import RoomStars from '../rooms/RoomStars.svelte';
  import { waitingStudents } from '../rooms/seat-options.ts';
  import { nameWords } from '../../people/student-names.ts';
  import { tileGridFor } from './name-size.ts';
  import WallName from './WallName.svelte';

  /** A tile for each room, as large as fits: who sits there, and its rank and stars by its finished nights. */
  interface Props {
    view: DashboardView;
    /** Given during a campaign. With many rooms, the stars then take the names' place. */
    progress?: readonly RoomProgress[];
  }
  let { view, progress = [] }: Props = $props();

  const protocols = offeredProtocols();

  const FEW = 12;
  const MANY = 30;

  let width = $state(0);
  let height = $state(0);

  const ranks = $derived(roomRanksOf(progress));
  const tiles = $derived(
    view.rooms
      .map((room, i) => ({ room, number: i + 1, rank: ranks.get(i + 1) }))
      .sort((a, b) => (a.rank ?? ranks.size + 1) - (b.rank ?? ranks.size + 1)),
  );
  const count = $derived(view.rooms.length);
  const showsNames = $derived(progress.length === 0 || count <= FEW);
  const showsNights = $derived(progress.length > 0 && count <= MANY);
  /** A tile's minimum size, in ems. */
  const need = $derived({
    width: ranks.size > 0 ? 13 : 10.5,
    heading: showsNights ? 2.55 : 1.75,
    names: showsNames ? 2.6 : 0,
  });
  const { columns, rows, size } = $derived(
    tileGridFor(count, { width, height }, { ...need, height: need.heading + need.names }),
  );
  const tileWidth = $derived(Math.min((width - 1) / columns, size * 14));
  /** Spare height lets long names take two lines. */
  const namesHeight = $derived(Math.min(height / rows - size * need.heading, size * 4));
  const waiting = $derived(waitingStudents(view));

  const starsOf = ({ stars }: NightView) =>
    '★'.repeat(stars === null ? 0 : countStars(stars)).padEnd(STARS_A_NIGHT, '☆');
</script>

<div class="wall on-valley">
  <ul bind:clientWidth={width} bind:clientHeight={height} style:font-size="{size}px">
    {#each tiles as { room, number, rank } (room)}
      {const own = $derived(progress.find((one) => one.room === number))}
      {const students = $derived(view.students.filter(({ place }) => place?.room === room))}
      <li style:width="{Math.floor(tileWidth)}px">
        <div class="tile">
          <p class="spread">
            <b>
              {#if rank !== undefined}
                <span class="rank" role="img" aria-label={m.wall_rank({ rank })}>
                  {rank}
                </span>
              {/if}{m.board_room({ number })}
            </b>
            <span class="stars">
              {#if own?.total}
                <b>{m.wall_forts({ count: own.total.taken })}</b>
              {:else}
                <RoomStars nights={own?.nights ?? []} />
              {/if}
            </span>
          </p>
          {#if showsNights && own !== undefined}
            {const { number: night, length } = $derived(nightOf(protocolIn(protocols, own).outline, own.nightNumber))}
            <p class={['nights', { stars: own.nights.length > 0 }]} aria-hidden={own.nights.length > 0}>
              {own.nights.map(starsOf).join(' ') || m.clock_night({ night, length })}
            </p>
          {/if}
          {#if showsNames}
            {const cell = $derived({
              width: tileWidth / 2 - size * 0.8,
              height: namesHeight / Math.ceil(students.length / 2),
            })}
            <div class="names" style:grid-auto-rows="{cell.height}px">
              {#each students as { student, name } (student)}<WallName {name} {...cell} most={size * 0.65} />{/each}
            </div>
          {/if}
        </div>
      </li>
    {/each}
  </ul>
  {#if waiting.length > 0}
    <p class="foot">
      {m.wall_waits({ names: waiting.map(nameWords).join(m.list_comma()) })}
    </p>
  {/if}
</div>

<style>
  .wall {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    min-height: 0;
    padding: 1vh 1.5vw;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    place-content: center;
  }
  li p {
    line-height: 1.2;
    white-space: nowrap;
  }
  li {
    display: grid;
    padding: 0.1em;
  }
  .tile {
    padding: 0.1em 0.4em;
    border: 1px solid var(--valley-line);
    border-radius: var(--r-control);
    background: var(--valley-deep);
  }
  .rank {
    margin-right: 0.35em;
    padding: 0 0.3em;
    border-radius: var(--r-control);
    background: var(--on-valley);
    color: var(--valley);
    font-size: 0.8em;
  }
  .stars {
    color: var(--lantern);
  }
  .nights {
    font-size: 0.56em;
  }
  .names {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: center;
    column-gap: 0.4em;
  }
  .foot {
    font-size: 2.6vh;
    text-align: center;
  }
</style>
