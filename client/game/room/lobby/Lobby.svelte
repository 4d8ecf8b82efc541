<script lang="ts">
  import { useCast } from '#client/ui/parts/cast.ts';
  import Fold from '#client/ui/parts/Fold.svelte';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';
  import NightTrack from '../NightTrack.svelte';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { isSoloCode } from '#client/platform/net/solo-room-code.ts';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import BestMarch from '../BestMarch.svelte';
  import CodePlate from '../joining/CodePlate.svelte';
  import FirstNight from './FirstNight.svelte';
  import GameChoice from '../settings/GameChoice.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import StartGameButton from './StartGameButton.svelte';
  import type { RoomProps } from '../../model/room-model.svelte.ts';
  import SeatBoard from './SeatBoard.svelte';
  import SeatedHere from './SeatedHere.svelte';
  import SettingsForm from '../settings/SettingsForm.svelte';
  import WatcherList from './WatcherList.svelte';
  import WaitingFor from './WaitingFor.svelte';
  import PlaceBadge from './PlaceBadge.svelte';
  import { redSeatWords } from '../../model/red-seat.ts';
  import TryOut from './TryOut.svelte';

  interface Props extends RoomProps {
    number?: number | null;
  }
  let { model, view, number = null }: Props = $props();

  const cast = useCast();

  /** Students look for their room and seat, and never for a room's code. */
  const seated = $derived(view.class !== null && !view.you.host);
  const isGuest = $derived(view.class === null && !view.you.host);
  const place = $derived(view.you.role === 'red' ? 'red' : view.you.seat);
  /** A guest's lobby begins with instructions for their role, unless they can try it. */
  const rules = $derived.by(() => {
    if (place === null) return m.lobby_watching_hint();
    if (place === 'red') return redSeatWords(view) ?? cast.redGoal();
    // A lesson teaches its own rules.
    return view.lesson === null ? cast.job?.(place) : undefined;
  });

  const mayTry = $derived(view.you.seat !== null && view.lesson === null);
  const protocol = $derived(view.protocol);
  /** A try ends when the host chooses another game, or the seat is lost. */
  let isTrying = $derived.by(() => {
    void [protocol, mayTry];
    return false;
  });
</script>

{#snippet tryButton(isPrimary: boolean)}
  {#if mayTry}
    <WithProtocol of={view} quiet>
      {#snippet children({ tryOut })}
        {#if tryOut}
          <button class={['button', { primary: isPrimary }]} onclick={() => (isTrying = true)}>
            {m.try_seat()}
          </button>
        {/if}
      {/snippet}
    </WithProtocol>
  {/if}
{/snippet}

{#if isTrying && view.you.seat !== null}
  <TryOut of={view} seats={[view.you.seat]} onclose={() => (isTrying = false)} />
{:else}
  <div class="lobby page-body stack-2 one-column">
    <div>
      {#if seated}
        <SeatedHere {view} {number} />
      {:else if isGuest}
        <section class="card stack-2 pad-4" aria-labelledby="place-heading">
          <div class="row-2">
            <PlaceBadge {place} />
            <h1 class="heading-5" id="place-heading">
              {#if place === null}
                {m.lobby_you_watch()}
              {:else}
                {m.lobby_you_are({ who: place === 'red' ? m.lobby_red_seat() : cast.seat(place) })}
              {/if}
            </h1>
          </div>
          {#if rules}<p>{rules}</p>{/if}
          {@render tryButton(true)}
        </section>
      {:else if isSoloCode(view.code)}
        <h1 class="heading-5">{m.lobby_alone()}</h1>
      {:else}
        <CodePlate code={view.code} share={view.class === null} lan={view.lan} />
      {/if}
    </div>
    <div class="stack-3">
      {#if view.class === null && view.lesson === null}<GameChoice {model} {view} />{/if}
      {#if view.you.host}
        <StartGameButton {model} {view} main={false} />
      {:else if isGuest}
        <WaitingFor {model} {view} />
      {/if}
      {#if view.campaign !== null}
        {const { road, best } = $derived(view.campaign)}
        <FirstNight {model} {view} />
        <NightTrack {model} {view} campaign={view.campaign} />
        {#if road !== undefined}<p class="small">{m.march_road_next({ road })}</p>{/if}
        <BestMarch {best} />
      {/if}
    </div>
    <section aria-labelledby="seats-heading">
      <h2 class="hidden" id="seats-heading">{m.lobby_seats()}</h2>
      <SeatBoard {model} {view} />
      <div class="wrap-2">
        {#if !isGuest}{@render tryButton(false)}{/if}
        {#if view.class === null && !isSoloCode(view.code)}
          <a class="button" href={withBase(`/room/${view.code}?player=new`)} target="_blank">
            <Icon name="tabs" />{m.lobby_new_tab()}
          </a>
        {/if}
      </div>
      <WatcherList {model} {view} />
    </section>
    <div class="stack-2 full-row">
      {#if view.lesson === null}
        <Fold heading={m.lobby_rules()} beside={cast.title()} level={2}>
          <div class="stack-2">
            <WithProtocol of={view}>
              {#snippet children({ howToPlay: HowToPlay })}
                {#if HowToPlay !== undefined}<HowToPlay armies={view.armies} />{/if}
              {/snippet}
            </WithProtocol>
            {#if view.campaign !== null}<p>{cast.starRules()}</p>{/if}
          </div>
        </Fold>
      {/if}
      {#if isGuest}
        <Fold heading={m.lobby_invite()} beside={formatCode(view.code)} level={2}>
          <div class="readable"><CodePlate code={view.code} share lan={view.lan} level={3} /></div>
        </Fold>
      {/if}
      {#if view.you.host}<SettingsForm {model} />{/if}
    </div>
  </div>
{/if}

<style>
  @media (min-width: 62rem) {
    .lobby {
      grid-template: auto 1fr auto / minmax(0, 28rem) minmax(0, 1fr);
      gap: var(--s-5) var(--s-6);
      align-items: start;
    }
    section {
      grid-area: 1 / 2 / span 2;
    }
  }
  @media (max-width: 36rem) {
    .lobby {
      padding-top: var(--s-2);
    }
  }
</style>
