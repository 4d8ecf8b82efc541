<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import type { Named } from '../../shared/game/protocol-id.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { lessonAt } from '../play/room-view.ts';
  import LessonBar from '../lessons/LessonBar.svelte';
  import { hasLessons } from '../lessons/load.ts';
  import { loadQuestions } from '../questions/load.ts';
  import RoomNotices from './RoomNotices.svelte';
  import PlayPage from './PlayPage.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { seatNewcomer } from '../room/seat-newcomer.svelte.ts';
  import { provideCast } from '../parts/cast.ts';
  import { castOf, prefetchParts } from '../protocols.ts';

  /** The pages of a joined room: before, during and after a game. A different room creates a new component. */
  interface Props {
    model: RoomModel;
    notices?: Snippet;
    /** The room's number in its class. */
    number?: number | null;
    /** True if the room's class will play another game. */
    more?: boolean;
  }
  let { model, notices, number = null, more = true }: Props = $props();

  /** After this delay the table has loaded all that it needs. */
  const SETTLED_MS = 5000;

  let height = $state(0);
  /** A question of the scene is on screen. If the game ends meanwhile, the verdict waits for it. */
  let asking = $state<boolean>(false);

  const lesson = $derived(model.view?.lesson ? lessonAt(model.view.lesson) : null);
  const hasScene = $derived(lesson !== null && lesson.questions === undefined);
  /** A game in a class marks decisions even without a lesson. */
  const isReady = $derived.by(() => {
    const { view } = model;
    if (view === null) return false;
    // A campaign's lobby stays on screen while the host switches its protocol.
    const isFreeLobby = view.phase === 'lobby' && (view.lesson ?? view.class) === null;
    return (view.lesson ?? view.class ?? view.mission) === null || hasLessons(view) || isFreeLobby;
  });

  $effect(() => {
    if (model.play !== null) model.play.aided = model.report;
  });

  async function sceneQuestion(named: Named) {
    return (await Promise.all([import('../lessons/SceneQuestion.svelte'), loadQuestions(named)]))[0];
  }

  /** The headline of the last game, once its dawn is over. */
  let result = $state.raw<{ session: string | undefined; words: string } | null>(null);
  const header = $derived(model.view?.game?.header);
  const isPlain = $derived(header !== undefined && castOf(header).isPlain?.(header) === true);
  const current = $derived(model.view?.phase);
  /** A finished game may have played another protocol than the next one will. */
  const protocol = $derived(current === 'lobby' || header === undefined ? model.view?.protocol : header.protocol);
  const named = $derived(protocol === undefined ? {} : { protocol });
  const watches = $derived(model.view?.you.role === 'instructor');
  provideCast(() => named);
  seatNewcomer(() => model);

  // The protocol's parts load beside the page that shows them. The verdict loads during the game, because the network
  // may be down at the end.
  $effect(() => {
    const verdict = (): void => {
      void import('./VerdictPage.svelte').catch(() => undefined);
      prefetchParts(named, 'ending', 'words', 'verdict', 'replay', 'diagram');
    };
    if (current === 'lobby') prefetchParts(named, 'rules', 'player', 'desk');
    if (current === 'over') verdict();
    if (current !== 'playing') return undefined;
    if (watches) prefetchParts(named, 'words', 'state', 'diagram');
    const soon = setTimeout(verdict, SETTLED_MS);
    return () => clearTimeout(soon);
  });

  /** When a game starts or ends, scrolls to the top. Restores the focus if the focused button is gone. */
  let phase: string | null = null;
  $effect(() => {
    const before = phase;
    if (!asking) phase = model.view?.phase ?? phase;
    if (before === null || before === phase) return;
    void tick().then(() => {
      scrollTo({ top: 0 });
      if (document.activeElement === document.body) document.getElementById('content')?.focus({ preventScroll: true });
    });
  });
</script>

<!-- Announces the result to screen readers, wherever the focus is. -->
<p class="hidden" role="status">
  {#if current === 'over' && result !== null && result.session === model.view?.game?.session}
    {m.verdict_said({ meaning: result.words })}
  {/if}
</p>
<RoomNotices {model} bind:height children={notices} />
{#if model.replay !== null}
  {@const { id, seq } = model.replay}
  <Later part={() => import('../room/RoomReplay.svelte')}>
    {#snippet children(RoomReplay)}<RoomReplay {model} {id} {seq} />{/snippet}
  </Later>
{/if}
<div hidden={model.replay !== null}>
  {#if model.view === null || !isReady}
    <p class="muted waiting-note" role="status">{m.room_entering()}</p>
  {:else if model.view.phase === 'lobby'}
    {@const { view } = model}
    <Later part={() => import('../room/Lobby.svelte')}>
      {#snippet children(Lobby)}
        <Lobby {model} {view} {number} />
      {/snippet}
    </Later>
  {:else if model.view.phase === 'playing' || asking}
    {#if model.play === null}<LessonBar view={model.view} />{/if}
    <div style:--notices="{height}px"><PlayPage {model} view={model.view} /></div>
    {@const { play } = model}
    {#if play !== null && model.view.you.role === 'player' && (hasScene || asking || play.view.cue?.task === 'ask')}
      {#key play}
        <Later part={() => sceneQuestion(play.header)}>
          {#snippet children(SceneQuestion)}
            <SceneQuestion {model} {play} isPrologue={isPlain} bind:open={asking} />
          {/snippet}
        </Later>
      {/key}
    {/if}
  {:else}
    {@const { view } = model}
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
  {/if}
</div>
