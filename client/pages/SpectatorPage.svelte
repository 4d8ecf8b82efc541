<script lang="ts">
  import NightTrack from '../game/room/NightTrack.svelte';
  import { m } from '#messages';
  import { wantsSeat } from '../platform/net/wanted-seat.ts';
  import LeaveButton from '../game/seat/LeaveButton.svelte';
  import type { RoomProps } from '../game/model/room-model.svelte.ts';
  import SeatBoard from '../game/room/lobby/SeatBoard.svelte';
  import WatcherList from '../game/room/lobby/WatcherList.svelte';

  let { model, view }: RoomProps = $props();

  const { campaign } = $derived(view);
  const isLate = $derived(campaign !== null && view.class === null && wantsSeat(view.code));
</script>

<div class="page-body stack-5">
  <div class="stack-3">
    <h1 class="heading-6">
      {campaign === null ? m.watch_spectator() : m.campaign_under_way({ number: campaign.night })}
    </h1>
    <p class="muted large">{isLate ? m.campaign_latecomer() : m.watch_spectator_words()}</p>
    {#if campaign !== null}<NightTrack {model} {view} {campaign} />{/if}
  </div>
  <section class="stack-2" aria-labelledby="players-heading">
    <h2 class="heading-5" id="players-heading">{m.watch_who()}</h2>
    <SeatBoard {model} {view} />
    <WatcherList {model} {view} />
    {#if view.class === null}
      <p><LeaveButton {model} code={view.code} /></p>
    {/if}
  </section>
</div>

<style>
  @media (min-width: 62rem) {
    .page-body {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1.2fr);
      align-items: start;
    }
  }
</style>
