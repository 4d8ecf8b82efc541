<script lang="ts">
  import { rotatedSeat } from '../../shared/room/missions.ts';
  import type { MissionView, RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import { Ticking } from '../parts/ticking.svelte.ts';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { missionBriefing, missionTitle } from '../words/missions.ts';
  import { castHere } from '../parts/cast.ts';
  import { outlineOf } from '../../shared/protocols.ts';

  /** Shown with a mission's result: what comes next, in which seat, and when. */
  let { model, view, mission }: { model: RoomModel; view: RoomView; mission: MissionView } = $props();

  const cast = castHere();

  const clock = new Ticking(() => performance.now());
  const startsAt = $derived(mission.nextIn === null ? null : performance.now() + mission.nextIn);
  const seconds = $derived(startsAt === null ? null : Math.max(0, Math.round((startsAt - clock.now) / 1000)));
  const own = $derived(view.you.role === 'player' ? view.seats.find(({ seat }) => seat === view.you.seat) : undefined);
  const programs = $derived(view.seats.flatMap(({ seat, program }) => (program ? [seat] : [])));
  const leads = $derived(view.you.host && view.class === null);
</script>

<div class="card stack-2 pad-4">
  <p class="eyebrow" role="timer">{seconds === null ? m.mission_next() : m.mission_next_in({ seconds })}</p>
  <h2 class="heading-5">{missionTitle(view, mission.number + 1)}</h2>
  <p>
    {missionBriefing(view, mission.number + 1)}
    <!-- Where the game grows with the company, a latecomer can still change the seats. -->
    {#if own?.partners.length === 0 && outlineOf(view).seating === undefined}
      <b>{m.mission_next_seat({ who: cast.label(rotatedSeat(own.seat, view.armies, programs)) })}</b>
    {/if}
  </p>
  {#if leads}
    <div class="wrap-2">
      <button class="button primary" onclick={() => void model.arrange({ type: 'start' })}>
        <Icon name="play" />{m.mission_start()}
      </button>
      {#if seconds !== null}
        <button class="button" onclick={() => void model.arrange({ type: 'linger' })}>{m.mission_linger()}</button>
      {/if}
    </div>
  {:else if seconds === null && own?.bot === true}
    {@const { seat } = own}
    <p>
      <button class="button primary" onclick={() => void model.arrange({ type: 'bot', seat, on: false })}>
        {m.room_take_back()}
      </button>
    </p>
  {:else if seconds === null && view.class === null}
    <p class="muted">{m.mission_waits()}</p>
  {/if}
</div>
