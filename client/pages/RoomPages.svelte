<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { whenUserIdle } from '../platform/browser/at-rest.ts';
  import { showNewScreen } from '../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import Later from '../ui/parts/Later.svelte';
  import WithProtocol from '../ui/parts/WithProtocol.svelte';
  import LessonBar from '../learning/lessons/LessonBar.svelte';
  import { offeredProtocols } from '../protocol.ts';
  import Lobby from '../game/room/lobby/Lobby.svelte';
  import StartNotice from '../game/room/notices/StartNotice.svelte';
  import RoomNotices from './RoomNotices.svelte';
  import PlayPage from './PlayPage.svelte';
  import type { RoomModel } from '../game/model/room-model.svelte.ts';
  import { noteObjection } from '../game/model/stopped-moves.ts';
  import { awaitsFirstNight } from '../game/model/room-view.ts';
  import { seatNewcomer } from '../game/room/seat-newcomer.svelte.ts';
  import { provideCast } from '../ui/parts/cast.ts';

  /** The pages of a joined room: before, during and after a game. A different room creates a new component. */
  interface Props {
    model: RoomModel;
    notices?: Snippet;
    number?: number | null;
    more?: boolean;
  }
  let { model, notices, number = null, more = true }: Props = $props();

  /** By this time the game screen has loaded all that it needs. */
  const SETTLED_MS = 3000;

  /** A question of the scene is on screen. If the game ends meanwhile, the verdict waits for it. */
  let asking = $state<boolean>(false);

  const hasScene = $derived(model.lesson !== null && model.lesson.questions === undefined);

  $effect(() => {
    const { play } = model;
    if (play === null) return;
    play.aided = model.report;
    play.stopped = (move, wasMade) => noteObjection(play.header.id, play.seat, move, wasMade);
  });

  /** The headline of the last game, once its dawn is over. */
  let result = $state.raw<{ session: string | undefined; words: string } | null>(null);
  const header = $derived(model.view?.game?.header);
  /** True if a class's room is waiting for a step's first night, so that its last game belongs to an earlier step. */
  const isStarting = $derived(model.view !== null && model.view.class !== null && awaitsFirstNight(model.view));
  /** A lesson's closing questions follow its result, although the game ends only with the last answer. */
  const current = $derived.by(() => {
    if (isStarting) return 'lobby';
    return model.view?.phase === 'playing' && model.ending ? 'over' : model.view?.phase;
  });
  /** A finished game may have played another protocol than the next one will. */
  const protocol = $derived(current === 'lobby' || header === undefined ? model.view?.protocol : header.protocol);
  const named = $derived(protocol === undefined ? {} : { protocol });
  const protocols = offeredProtocols();
  provideCast(() => named);
  seatNewcomer(() => model);

  /** The page of the verdict loads during the game, because the network may be down at the end. */
  $effect(() => {
    if (current === undefined || current === 'lobby') return undefined;
    const { full } = protocolIn(protocols, named);
    // Loading it holds up a slow phone for a second, so it waits for a pause between moves.
    return whenUserIdle(current === 'over' ? 0 : SETTLED_MS, () => {
      full.prefetch();
      import('./VerdictPage.svelte').catch(() => undefined);
    });
  });

  let phase: string | null = null;
  $effect(() => {
    const before = phase;
    if (!asking) phase = current ?? phase;
    if (before !== null && before !== phase) void showNewScreen();
  });

  const { pathname } = location;
  const hasEntered = $derived(model.view !== null);
  $effect(() => {
    if (hasEntered) untrack(() => void followAddress());
  });

  /** Opens or closes the replay after a reload, Back or Forward. */
  async function followAddress(): Promise<void> {
    const room = model;
    if (!new URLSearchParams(location.search).has('replay')) room.replay = null;
    else if (room.replay === null) {
      const { reopenReplay } = await import('../game/room/replay-address.ts');
      if (location.pathname === pathname) await reopenReplay(room);
    }
  }
</script>

<svelte:window onpopstate={() => void followAddress()} />

<p class="hidden" role="status">
  {#if current === 'over' && result !== null && result.session === model.view?.game?.session}
    {m.verdict_said({ meaning: result.words })}
  {/if}
</p>
<RoomNotices {model} children={notices} />
<!-- A campaign's countdown is always in sight. -->
{#if model.nextAt !== null && (model.view?.nextGame ?? model.view?.series)}<StartNotice at={() => model.nextAt} />{/if}
{#if model.replay !== null}
  {const { id, seq } = $derived(model.replay)}
  <Later part={() => import('../game/room/RoomReplay.svelte')}>
    {#snippet children(RoomReplay)}<RoomReplay {model} {id} {seq} />{/snippet}
  </Later>
{/if}
<div hidden={model.replay !== null}>
  {#if model.view === null}
    <p class="muted waiting-note" role="status">{m.room_entering()}</p>
  {:else if current === 'lobby'}
    {const view = $derived(model.view)}

    <Lobby {model} {view} {number} />
  {:else if current === 'playing' || asking}
    {#if model.play === null}<LessonBar view={model.view} lesson={model.lesson} />{/if}
    {const view = $derived(model.view)}
    <WithProtocol of={named}><PlayPage {model} {view} /></WithProtocol>
    {const play = $derived(model.play)}
    {const isDue = $derived(play?.view.cue?.task === 'ask')}
    {#if play !== null && model.view.you.role === 'player' && (hasScene || asking || isDue)}
      {#key play}
        <WithProtocol of={named} full quiet={!isDue}>
          <Later part={() => import('../learning/lessons/SceneQuestion.svelte')} quiet={!isDue}>
            {#snippet children(SceneQuestion)}
              <SceneQuestion {model} {play} bind:open={asking} />
            {/snippet}
          </Later>
        </WithProtocol>
      {/key}
    {/if}
  {:else}
    {const view = $derived(model.view)}
    <WithProtocol of={named} full>
      <Later part={() => import('./VerdictPage.svelte')}>
        {#snippet children(VerdictPage)}
          <VerdictPage
            {model}
            {view}
            {more}
            onresult={(words: string) => (result = { session: view.game?.session, words })}
          />
        {/snippet}
      </Later>
    </WithProtocol>
  {/if}
</div>
