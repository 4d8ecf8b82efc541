<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SeatName from '../../parts/SeatName.svelte';
  import { sittersAt, waitingIn } from '../seats/seat-commands.ts';
  import { nameWords, roomWords } from '../seats/seat-options.ts';
  import { seatsIn } from '../../../shared/class/seating.ts';

  /** The seating, as the wall shows it. */
  interface Props {
    view: DeskView;
    /** Opens the tab for changing seats. */
    onchange: () => void;
  }
  let { view, onchange }: Props = $props();

  const waiting = $derived(waitingIn(view));
</script>

<section class="stack-3" aria-labelledby="seats-now">
  <div class="line-2">
    <h2 class="heading-5" id="seats-now">{m.now_seats()}</h2>
    <button class="button" type="button" onclick={onchange}>{m.now_seats_change()}</button>
  </div>
  {#if view.students.length === 0}<p class="quiet large">{m.now_nobody()}</p>{/if}
  {#if waiting.length > 0}<p>{m.wall_waits({ names: waiting.map(nameWords).join(m.list_comma()) })}</p>{/if}
  <ul class="rooms">
    {#each view.rooms as room (room)}
      <li class="card stack-1 pad-4">
        <h3 class="heading-4">{roomWords(view, room)}</h3>
        <ul>
          {#each seatsIn(view.settings.room, view.students, room) as seat (seat)}
            {@const names = sittersAt(view, room, seat).map(nameWords)}
            <li class="row-2">
              <SeatName who={seat} /><span class="who" class:quiet={names.length === 0}>
                {names.length === 0 ? m.lobby_bot() : names.join(m.list_comma())}
              </span>
            </li>
          {/each}
        </ul>
      </li>
    {/each}
  </ul>
</section>

<style>
  .rooms {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 17rem), 1fr));
    gap: var(--s-3);
  }
  .row-2 {
    justify-content: space-between;
    min-height: 1.9rem;
  }
  .who {
    min-width: 0;
    overflow-wrap: anywhere;
    text-align: end;
  }
</style>
