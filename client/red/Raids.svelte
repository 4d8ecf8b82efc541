<script lang="ts">
  import { RAID_MS } from '../../shared/game/commands.ts';
  import type { Seat } from '../../shared/game/seats.ts';
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Panel from '../parts/Panel.svelte';
  import { castHere } from '../parts/cast.ts';
  import SeatName from '../parts/SeatName.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';

  /** Who is down and for how long, with the controls for raids. In a lesson only the scene raids, so there are none. */
  interface Props {
    model: Pick<RoomModel, 'rule'>;
    view: RoomView;
    /** The seats that are down, each with the game time of its raid. */
    raided: ReadonlyMap<Seat, number>;
    now: number;
  }
  let { model, view, raided, now }: Props = $props();

  const cast = castHere();

  const offered = $derived(view.lesson === null && view.phase === 'playing');
  const seats = $derived(offered ? view.seats.map(({ seat }) => seat) : [...raided.keys()]);

  function stateWords(since: number): string {
    if (!offered) return m.raid_down();
    return m.raid_down_for({ seconds: Math.max(0, Math.ceil((RAID_MS - Math.max(0, now - since)) / 1000)) });
  }
</script>

{#if seats.length > 0}
  <Panel heading={m.raid_heading()}>
    {#if offered}<p class="small quiet">{m.raid_words({ seconds: RAID_MS / 1000 })}</p>{/if}
    <ul>
      {#each seats as seat (seat)}
        {@const since = raided.get(seat)}
        {@const who = cast.label(seat)}
        <li class="ruled row-2">
          <p class="line-1-2">
            <SeatName who={seat} />
            {#if since !== undefined}<span class="small bold fault-text">{stateWords(since)}</span>{/if}
          </p>
          <!-- One button for both, so that it keeps the keyboard focus. -->
          {#if offered}
            <button
              class="button"
              aria-label={since === undefined ? m.raid_start_on({ who }) : m.raid_end_on({ who })}
              onclick={() => void model.rule({ type: since === undefined ? 'raid' : 'recover', seat })}
            >
              {since === undefined ? m.raid_start() : m.raid_end()}
            </button>
          {/if}
        </li>
      {/each}
    </ul>
  </Panel>
{/if}

<style>
  .quiet {
    padding-bottom: var(--s-2);
  }
  li > p {
    flex: 1;
  }
  button {
    flex: none;
  }
</style>
