<script lang="ts">
  import type { Seat } from '../../../shared/game/seats.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SeatName from '../../parts/SeatName.svelte';
  import { camps, sittersAt, waitingIn } from '../seats/seat-commands.ts';
  import { nameWords, roomWords } from '../seats/seat-options.ts';
  import WallName from './WallName.svelte';
  import { seatsIn } from '../../../shared/class/seating.ts';
  import { castOf } from '../../protocols.ts';

  /** The seating table. Students' phones show the same room and seat. */
  let { view }: { view: DeskView } = $props();

  /** Names up to this width, in ems, all have the same font size. */
  const SHORT = 4.5;
  /** A room with more seats than this takes two rows. */
  const MOST_COLUMNS = 6;

  const seatsOfRoom = (room: string): readonly Seat[] => seatsIn(view.settings.room, view.students, room);
  /** The seats of the largest room. */
  const seats = $derived(
    camps(view.settings.room, [...new Set(view.rooms.flatMap(seatsOfRoom))]).flatMap(([, some]) => some),
  );
  const columns = $derived(seats.length <= MOST_COLUMNS ? seats.length : Math.ceil(seats.length / 2));
  const lines = $derived(
    view.rooms.flatMap((room, i) => {
      const halves = seats.length <= MOST_COLUMNS ? [seats] : [seats.slice(0, columns), seats.slice(columns)];
      return halves.map((some, half) => ({
        room,
        number: half === 0 ? i + 1 : null,
        seats: some,
        key: `${room}${half}`,
      }));
    }),
  );
  let width = $state(0);
  let height = $state(0);
  const cell = $derived({
    width: (width * 0.9) / Math.max(1, columns) - 12,
    height: (height * 0.9) / Math.max(1, lines.length) - 2,
  });
  const others = $derived(view.students.filter(({ place }) => place?.role === 'watcher'));
  const red = $derived(view.students.filter(({ place }) => place?.role === 'red'));

  function nameAt(room: string, seat: Seat): string {
    return sittersAt(view, room, seat).map(nameWords).join(' + ');
  }
</script>

<div class="wall">
  <!-- If a room takes two rows, each cell shows its own seat name. -->
  <div class="board" bind:clientWidth={width} bind:clientHeight={height}>
    <table style:--columns={columns}>
      <thead>
        <tr>
          <td></td>
          {#each seats.length <= MOST_COLUMNS ? seats : [] as seat (seat)}
            <th scope="col"><SeatName who={seat} /></th>
          {/each}
        </tr>
      </thead>
      <tbody>
        {#each lines as line (line.key)}
          <tr>
            <th scope="row">{line.number === null ? '' : m.desk_room({ number: line.number })}</th>
            {#each line.seats as seat (seat)}
              {@const name = nameAt(line.room, seat)}
              <td data-army={castOf(view.settings.room).army(seat)} style:height="{cell.height}px">
                {#if seats.length > MOST_COLUMNS}<small><SeatName who={seat} /></small>{/if}
                {#if name === ''}
                  {#if seatsOfRoom(line.room).includes(seat)}<span class="bot">{m.lobby_bot()}</span>{/if}
                {:else}
                  <WallName {name} width={cell.width} height={cell.height * 0.9} most={cell.width / SHORT} />
                {/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#if red.length > 0}
    <p>
      {m.desk_red()}: {red
        .map((one) => `${nameWords(one)} (${roomWords(view, one.place?.room ?? '')})`)
        .join(m.list_comma())}
    </p>
  {/if}
  {#if others.length > 0}<p>{m.wall_watch({ names: others.map(nameWords).join(m.list_comma()) })}</p>{/if}
  {#if waitingIn(view).length > 0}
    <p>{m.wall_waits({ names: waitingIn(view).map(nameWords).join(m.list_comma()) })}</p>
  {/if}
</div>

<style>
  .wall {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }
  .board {
    flex: 1;
    min-height: 0;
    overflow: hidden;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  thead td,
  th[scope='row'] {
    width: 10%;
  }
  thead th {
    height: 6.5vh;
    font-size: min(2.6vh, 1.6vw);
    text-align: start;
  }
  th[scope='row'] {
    padding-left: 1vw;
    font: 700 min(3.6vh, 2vw) / 1.1 var(--font-display);
    text-align: start;
    white-space: nowrap;
  }
  td,
  thead th {
    padding: 0 6px;
    vertical-align: middle;
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  td[data-army='1'] {
    background: color-mix(in srgb, var(--army-1) 14%, var(--paper));
  }
  td[data-army='2'] {
    background: color-mix(in srgb, var(--army-2) 14%, var(--paper));
  }
  td[data-army='3'] {
    background: color-mix(in srgb, var(--army-3) 14%, var(--paper));
  }
  td[data-army='4'] {
    background: color-mix(in srgb, var(--army-4) 14%, var(--paper));
  }
  td[data-army='5'] {
    background: color-mix(in srgb, var(--army-5) 14%, var(--paper));
  }
  small {
    display: block;
    font-size: 1.7vh;
  }
  .bot {
    color: var(--ink-3);
    font-size: 2.2vh;
  }
  p {
    padding: 1vh 2vw;
    font-size: 2.6vh;
  }
</style>
