<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { classDecisions, missionDecisions } from '../../shared/lessons/decisions.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { provideLesson, LessonContext } from '../paxos/lessons/lesson-context.svelte.ts';
  import { noteChoice } from '../lessons/choices.ts';
  import { hasCompany, lessonAt } from '../lessons/lesson-at.ts';
  import LessonBar from '../lessons/LessonBar.svelte';
  import LessonQuestion from '../paxos/lessons/LessonQuestion.svelte';
  import { meaningWords } from '../words/quadrants.ts';
  import RoomNotices from './RoomNotices.svelte';
  import PlayPage from './PlayPage.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import type { PlayerGame } from '../paxos/table/player-game.ts';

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

  const armies = $derived(model.view?.armies ?? 0);
  const lesson = $derived(model.view?.lesson ? lessonAt(model.view.lesson) : null);
  const isMission = $derived(model.view?.game?.header.mission !== undefined);
  const decisions = $derived.by(() => {
    const { view } = model;
    if (view === null) return [];
    if (isMission) return missionDecisions(armies);
    if (view.lesson !== null) return lesson?.decisions ?? [];
    return view.class === null ? [] : classDecisions(armies);
  });
  const here = new LessonContext(
    () => (model.view === null || model.view.lesson === null ? null : model.view.you.part),
    () => decisions,
    () => model.view !== null && hasCompany(model.view),
    () => isMission || lesson?.routine === 'quick',
  );
  provideLesson(here);

  $effect(() => {
    const play = model.play;
    if (play === null) return;
    play.tried = (command) =>
      noteChoice(here.decisions, play.header.id, play.view as PlayerGame['view'], command as never);
    play.aided = model.report;
  });

  /** A game with only announcements is told without Paxos terms. */
  const isPlain = $derived(model.view?.game?.header.letters === 'announcements');
  const said = $derived(
    model.view?.phase === 'over' && !asking && model.verdict !== null
      ? m.verdict_said({ meaning: isPlain ? '' : meaningWords(model.verdict.verdict) })
      : '',
  );

  /** Preloads the verdict page during the game, because the network may be down at the end. */
  const playing = $derived(model.view?.phase === 'playing');
  $effect(() => {
    if (!playing) return undefined;
    const soon = setTimeout(() => void import('./VerdictPage.svelte').catch(() => undefined), SETTLED_MS);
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

<!-- Announces the verdict to screen readers, wherever the focus is. -->
<p class="hidden" role="status">{said}</p>
<RoomNotices {model} bind:height children={notices} />
{#if model.view === null}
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
  {@const play = model.play as PlayerGame | null}
  {#if play?.header.officers !== undefined}
    {#if model.view.you.role === 'player'}
      {#key play}
        <Later part={() => import('../lessons/SceneQuestion.svelte')}>
          {#snippet children(SceneQuestion)}<SceneQuestion {model} {play} bind:open={asking} />{/snippet}
        </Later>
      {/key}
    {/if}
  {:else if model.view.lesson !== null && model.view.game !== null}
    {#key model.view.game.session}
      <LessonQuestion {model} view={model.view} session={model.view.game.session} />
    {/key}
  {/if}
{:else}
  {@const { view } = model}
  <Later part={() => import('./VerdictPage.svelte')}>
    {#snippet children(VerdictPage)}
      <VerdictPage {model} {view} {more} />
    {/snippet}
  </Later>
{/if}
