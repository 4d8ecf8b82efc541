<script lang="ts">
  import type { MissionView, RoomView } from '../../../../shared/wire/room-view.ts';
  import BetweenNights from './BetweenNights.svelte';
  import Finale from './Finale.svelte';
  import PinnedBar from '../PinnedBar.svelte';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { provideCast } from '../../../ui/parts/cast.ts';
  import { Ticking } from '../../../ui/parts/ticking.svelte.ts';
  import type { RoomModel } from '../../model/room-model.svelte.ts';

  /** What follows a night's result. A room that an older client opened plays missions without a campaign. */
  let { model, view, mission }: { model: RoomModel; view: RoomView; mission: MissionView } = $props();

  // The result above names the seats after last night's players.
  provideCast(() => view);

  const clock = new Ticking(() => performance.now());
  const seconds = $derived(model.nextAt === null ? null : Math.max(0, Math.round((model.nextAt - clock.now) / 1000)));
  const { campaign } = $derived(view);
  const kept = $derived(view.seats.find(({ member, bot }) => bot && member === view.you.member));
</script>

{#if campaign === null}
  <div class="card stack-2 pad-4">
    <h2 class="heading-5">{m.mission_title({ number: mission.number + 1 })}</h2>
    {#if seconds !== null}<p role="timer">{m.mission_next_in({ seconds })}</p>{/if}
    {#if view.you.host && view.class === null}
      <PinnedBar>
        <button class="button primary main-button" onclick={() => void model.arrange({ type: 'start' })}>
          {m.mission_start()}
        </button>
      </PinnedBar>
    {:else if seconds === null && kept !== undefined}
      <button class="button primary" onclick={() => void model.arrange({ type: 'bot', seat: kept.seat, on: false })}>
        {m.room_take_back()}
      </button>
    {/if}
  </div>
{:else if campaign.night === campaign.length}
  <Finale {model} {view} {campaign} {seconds} />
{:else}
  <BetweenNights {model} {view} {campaign} {seconds} />
{/if}
