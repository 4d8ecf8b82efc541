<script lang="ts">
  import { providePresence } from '../ui/board/absence.ts';
  import { endsByItself } from '#shared/engine/game/mode.ts';
  import { keepAwake } from '../platform/browser/wake-lock.ts';
  import Later from '../ui/parts/Later.svelte';
  import WithProtocol from '../ui/parts/WithProtocol.svelte';
  import { isOnlyPlayer } from '../game/model/room-view.ts';
  import { liveProtocol } from '../protocol.ts';
  import RedTable from '../game/red-army/RedTable.svelte';
  import { seatNamesOf } from '../ui/words/named-cast.ts';
  import { provideCast } from '../ui/parts/cast.ts';
  import type { RoomProps } from '../game/model/room-model.svelte.ts';
  import SpectatorPage from './SpectatorPage.svelte';

  let { model, view }: RoomProps = $props();

  const { desk: Desk } = liveProtocol();

  const beside = $derived(view.you.role === 'partner');

  /** Keeps the screen awake. A phone that sleeps while its player waits for letters disconnects, and holds up the others. */
  const live = $derived(!isOnlyPlayer(view) && view.game?.running === true);
  $effect(() => (live ? keepAwake() : undefined));

  /** Whether a solo player may end the game. */
  const ends = $derived(isOnlyPlayer(view) && view.you.role === 'player' && !endsByItself(view));
  provideCast(
    () => view.game?.header ?? view,
    () => seatNamesOf(view),
  );
  providePresence(() => view.seats);

  /** The longest wait for dawn after the player's last move, in milliseconds of game time. */
  const SOON = 8000;

  /** Once the player is done, dawn waits only for their last letters to arrive and for the bots to obey them. */
  function dawn(done: boolean): void {
    const { settings } = view;
    const obeyed = settings === null ? SOON : Math.min(SOON, settings.valley.walk[1] + settings.pace[1] + 100);
    void model.rule({
      type: 'dawn',
      within: done ? obeyed : (settings?.dawn ?? 30_000),
    });
  }
</script>

{#if model.play !== null}
  {const play = $derived(model.play)}
  {#key play}
    <Desk
      {play}
      room={model}
      act={model.act}
      now={model.now}
      connected={model.status.state === 'online'}
      paused={view.game?.running === false || beside}
      lesson={model.lesson}
      ondawn={ends && model.ends === null ? dawn : null}
    />
  {/key}
{:else if model.watch !== null}
  {const watch = $derived(model.watch)}
  <WithProtocol of={watch.header} full>
    <Later part={() => import('../game/room/watching/WatchRoom.svelte')}>
      {#snippet children(WatchRoom)}
        <WatchRoom {model} {view} {watch} />
      {/snippet}
    </Later>
  </WithProtocol>
{:else if model.red !== null}
  <RedTable {model} {view} />
{:else}
  <SpectatorPage {model} {view} />
{/if}
