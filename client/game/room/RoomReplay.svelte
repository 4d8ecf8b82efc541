<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { focusContent } from '../../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import { refreshedCard } from '../../replay/library/class-copies.ts';
  import { library } from '../../replay/library/library.ts';
  import { openStored } from '../../replay/library/store-session.ts';
  import ShareButton from '../../replay/library/share/ShareButton.svelte';
  import DownloadButton from '../../replay/viewer/DownloadButton.svelte';
  import { playerNamesOf, readerSeatOf } from '../../replay/library/stored-names.ts';
  import type { SessionSummary } from '../../replay/library/stored-session.ts';
  import { occasionOf, provideOccasion } from '../../replay/viewer/occasion.ts';
  import { sessionTitle } from '../../replay/library/words.ts';
  import { provideOwnSeat } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { PolledValue } from '../../ui/parts/ticking.svelte.ts';
  import WithProtocol from '../../ui/parts/WithProtocol.svelte';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { playableProtocols } from '../../protocol.ts';
  import { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
  import { settingOf, openSession, type Session } from '../../replay/viewer/open-session.ts';
  import ReplayScreen from '../../replay/viewer/ReplayScreen.svelte';
  import ByFort from '../../replay/viewer/ByFort.svelte';
  import { fortEventOf, withFortName } from '../../replay/viewer/forts.ts';
  import { dropReplayFromAddress, replayInAddress, addReplayToAddress } from './replay-address.ts';

  /** A replay inside the room, so that the player stays present. The model closes it when the next game begins. */
  let { model, id, seq }: { model: Pick<RoomModel, 'replay' | 'nextAt' | 'view'>; id: string; seq: number } = $props();

  let card = $state.raw<SessionSummary | null>(null);
  const protocols = playableProtocols();
  provideOwnSeat(() => card && readerSeatOf(card));
  provideOccasion(() => occasionOf(card));
  const clock = new PolledValue(() => performance.now());
  const seconds = $derived(model.nextAt === null ? null : Math.max(0, Math.round((model.nextAt - clock.now) / 1000)));

  let position = $state.raw<{ readonly fort: number | null; readonly seq: number }>({ fort: null, seq: 0 });

  const isCampaign = untrack(() => model.view?.campaign !== null);
  /** A campaign needs a bar for its countdown, unless a fort's bar can hold it. A phone has no room for both. */
  const hasBar = $derived(isCampaign && position.fort === null);

  async function open() {
    const kept = await openStored(library, id);
    const opened = kept && (await openSession(protocols, kept.body));
    if (kept === null || opened?.ok !== true) throw new Error(`${id} can't be replayed`);
    const { session } = opened;
    card = kept.card;
    const fort = model.replay?.fort ?? null;
    position = (fort === null ? fortEventOf(session, seq) : null) ?? { fort, seq };
    if (position.fort !== fort && replayInAddress() === id) addReplayToAddress(id, position.fort);
    // The replay doesn't wait for the title of a class's game.
    void refreshedCard(kept.card).then((titled) => (card = titled ?? card));
    return { kept, session, names: playerNamesOf(kept.card) };
  }

  const replayOf = (session: Session) =>
    untrack(() => {
      const game = new ReplayedGame(session);
      game.head.go(position.seq || game.opening('all'));
      return game;
    });
  const opening = open();

  let heading: HTMLElement;

  onMount(() => {
    const { pathname } = location;
    const room = model;
    if (replayInAddress() !== id) addReplayToAddress(id, room.replay?.fort);
    scrollTo({ top: 0 });
    heading.focus({ preventScroll: true });
    return () => {
      room.replay = null;
      if (location.pathname === pathname) dropReplayFromAddress();
      void tick().then(focusContent);
    };
  });

  function select(fort: number | null): void {
    addReplayToAddress(id, fort);
    position = { fort, seq: 0 };
  }

  function close(): void {
    model.replay = null;
  }
</script>

<h1 class="hidden" tabindex="-1" bind:this={heading}>{m.replay_title()}</h1>
{#snippet back()}
  <button class="button" onclick={close}><Icon name="leave" />{m.campaign_replay_back()}</button>
{/snippet}
{#snippet countdown()}
  {#if seconds !== null}<b class="small" role="timer">{m.campaign_replay_next({ seconds })}</b>{/if}
{/snippet}
{#if hasBar}
  <div class="way row-2 sticky-top screen-only">
    {@render back()}
    {@render countdown()}
  </div>
{/if}
{#await opening}
  <p class="muted waiting-note" role="status">{m.replay_opening()}</p>
{:then { kept, session, names }}
  {const name = $derived(sessionTitle(protocols, card ?? kept.card))}
  <WithProtocol of={settingOf(session)} full>
    <ByFort {session} {names} status={countdown} fort={position.fort} onselect={select}>
      {#snippet children(shown)}
        {const game = $derived(replayOf(shown))}
        <ReplayScreen {game} name={withFortName(name, shown)} {names} stored={id} addressed>
          {#snippet exits()}{#if !hasBar}{@render back()}{/if}{/snippet}
          {#snippet share()}<ShareButton card={kept.card} fort={position.fort} />{/snippet}
          {#snippet actions()}
            <DownloadButton stored={kept} {session} fort={position.fort} />
          {/snippet}
        </ReplayScreen>
      {/snippet}
    </ByFort>
  </WithProtocol>
{:catch}
  <p class="fault-text waiting-note" role="alert">{m.replay_failed()}</p>
  {#if !hasBar}{@render back()}{/if}
{/await}

<style>
  .way {
    padding: var(--s-1) var(--s-3);
    border-bottom: 1px solid var(--edge);
    background: var(--paper);
  }
  b {
    margin-left: auto;
    line-height: 1.2;
    text-align: right;
  }
</style>
