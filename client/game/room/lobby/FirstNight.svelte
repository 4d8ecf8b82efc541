<script lang="ts">
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { m } from '#messages';
  import NightCard from '#client/ui/parts/NightCard.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import { awaitsFirstNight } from '../../model/room-view.ts';
  import { offeredProtocols } from '#client/protocol.ts';

  /** The picture of the night with which the room is about to begin. It scrolls into sight, since others may start it. */
  let { model, view }: RoomProps = $props();

  const protocols = offeredProtocols();
  const { cast } = $derived(protocolIn(protocols, view));
  const clock = new PolledValue(() => performance.now());

  /** A friend goes on reading about the last game until the host starts the night. */
  const isReading = $derived(view.nextGame?.nextIn === null && !view.you.host);

  /** Scrolls the card into view after one frame, when the pinned bar's height is known. */
  function reveal(card: HTMLElement): () => void {
    const frame = requestAnimationFrame(() => card.scrollIntoView({ block: 'nearest' }));
    return () => cancelAnimationFrame(frame);
  }
</script>

{#if view.campaign !== null && awaitsFirstNight(view) && cast.nightPicture}
  <div class="stack-2" {@attach !isReading && reveal}>
    <NightCard {cast} nightNumber={view.campaign.night} />
    {#if model.nextAt !== null && !view.nextGame}
      <b class="heading-4" role="timer">
        {m.night_next_in({ seconds: Math.max(0, Math.round((model.nextAt - clock.now) / 1000)) })}
      </b>
    {/if}
  </div>
{/if}
