<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { modeOf, seatsItself } from '#shared/engine/game/mode.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import PinnedBar from '../PinnedBar.svelte';
  import { startGame } from '../start-game.ts';
  import { isMatchNext } from '../../model/red-seat.ts';

  /** The button with which the host starts whatever the room is set to play. Bots take the empty seats. */
  interface Props extends RoomProps {
    /** True if this is the page's main button. It is far down the page, so a phone pins it to the screen. */
    main?: boolean;
  }
  let { model, view, main = true }: Props = $props();

  const protocols = offeredProtocols();
  const wide = new MediaQuery('min-width: 62rem', true);

  const label = $derived.by((): string => {
    switch (modeOf(view)) {
      case 'free':
      case 'lesson':
      case 'night':
        return view.phase === 'over' ? m.host_start_again() : m.host_start();
      case 'campaign':
        return protocolIn(protocols, view).outline.campaignOf === undefined
          ? m.host_start_campaign()
          : m.host_start_march();
      case 'story':
        return m.host_start_scene();
      case 'battle':
      case 'versus':
      case 'match':
        return isMatchNext(view) ? m.host_start_match() : m.host_start_battle();
    }
  });

  function fillSeats(): void {
    if (!seatsItself(view) && view.seats.some(({ member, bot }) => member === null && !bot))
      void model.arrange({ type: 'fill' });
  }
</script>

{#snippet controls()}
  <div class="stack-1">
    <button class="button primary main-button" onclick={() => startGame(model, fillSeats)}>
      <Icon name="play" />{label}
    </button>
    {#if view.you.role === 'instructor'}<p class="small quiet">{m.host_will_watch()}</p>{/if}
  </div>
{/snippet}

{#if main && !wide.current}<PinnedBar>{@render controls()}</PinnedBar>{:else}{@render controls()}{/if}
