<script lang="ts">
  import { onDestroy, onMount, untrack } from 'svelte';
  import { sceneShown, type WallScene } from '../../shared/class/plan.ts';
  import { keepAwake } from '../browser/wake-lock.ts';
  import { keyOf } from '../browser/keyboard.ts';
  import { ClassModel } from '../class/class-model.svelte.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { Connection } from '../net/connection.svelte.ts';
  import { openDeskSocket } from '../net/patched-socket.ts';
  import { formatCode, type Credential } from '../net/credentials.ts';
  import { Ticking } from '../parts/ticking.svelte.ts';
  import { refusalWords } from '../words/refusals.ts';
  import RoomNote from '../parts/RoomNote.svelte';
  import { momentToReplay, nextPress, stepBack } from '../dashboard/plan/next-press.ts';
  import { slideOf } from '../dashboard/plan/plan-words.ts';
  import { timeLeft } from '../class/step-times.ts';
  import { lastOrdersLeft } from '../dashboard/plan/last-orders.ts';
  import { roomWords } from '../dashboard/seats/seat-options.ts';
  import WallCode from '../dashboard/wall/WallCode.svelte';
  import WallEnd from '../dashboard/wall/WallEnd.svelte';
  import RehearsalBadge from '../class/RehearsalBadge.svelte';
  import { rehearsalOf } from '../dashboard/rehearsal/rehearsal.ts';
  import WallFoot from '../dashboard/wall/WallFoot.svelte';
  import WallGame from '../dashboard/wall/WallGame.svelte';
  import WallSeats from '../dashboard/wall/WallSeats.svelte';
  import WallTicket from '../dashboard/wall/WallTicket.svelte';
  import { provideCast } from '../parts/cast.ts';

  /** The projector view for the class. It follows the dashboard and has no controls. */
  let { place }: { place: Credential } = $props();

  // A different credential creates a new component.
  const model = untrack(() => new ClassModel(new Connection(openDeskSocket(place.code)), place));
  onDestroy(() => model.close());

  let seenAt = $state(0);
  const clock = new Ticking(() => performance.now());

  const view = $derived(model.view?.role === 'instructor' ? model.view : null);
  provideCast(() => view?.settings.room ?? {});
  const cursor = $derived(model.debrief.cursor);
  const orders = $derived(clock.now > 0 ? lastOrdersLeft(model.rooms) : null);
  const scene = $derived(sceneShown(view?.plan.scene ?? 'code', cursor !== null));

  const FEET: Readonly<Record<WallScene, () => string>> = {
    code: () => '',
    seats: m.wall_find,
    game: m.wall_hint,
    question: () => '',
    result: () => '',
    replay: m.wall_look,
    end: () => '',
    rooms: () => '',
    brief: () => '',
    'warm-up': m.wall_hint,
    missions: m.wall_hint,
    discuss: () => '',
    ticket: m.wall_alone,
  };

  $effect.pre(() => {
    if (view !== null) seenAt = performance.now();
  });
  onMount(keepAwake);
  onMount(() => {
    document.documentElement.dataset['projector'] = '';
    return () => {
      delete document.documentElement.dataset['projector'];
    };
  });

  function nameOf(session: string): string {
    const game = view?.played.find((one) => one.session === session);
    return view === null || game === undefined ? '' : roomWords(view, game.room);
  }

  /** A debrief led with the clicker ends when the plan's step changes. */
  const at = $derived(view?.plan.at);
  $effect(() => {
    void at;
    untrack(() => model.debrief.stop());
  });

  /** The dashboard needs a moment to find a game worth showing. */
  const FINDING_MS = 10_000;
  const isComing = $derived(
    cursor === null && (orders !== null || (view?.plan.elapsed ?? 0) + clock.now - seenAt < FINDING_MS),
  );

  function goBack(command: ReturnType<typeof stepBack>): void {
    if (scene === 'replay') model.debrief.step(-1);
    else if (command !== null) void model.teach(command);
  }

  /** Handles a presenter's clicker. It steps through the slides or the debrief first, then through the plan. */
  function press(event: KeyboardEvent): void {
    if (event.repeat || view === null) return;
    const key = keyOf(event);
    // Some clickers send arrow keys, which the other scenes leave to their content.
    const arrows = scene === 'brief';
    if (key === 'PageUp' || (arrows && key === 'ArrowLeft')) goBack(stepBack(view));
    if (key !== 'PageDown' && !(arrows && key === 'ArrowRight')) return;
    event.preventDefault();
    const command = nextPress(view)?.command ?? null;
    const replay = cursor === null ? momentToReplay(view) : null;
    if (scene === 'replay' && (model.debrief.goesOn || isComing)) model.debrief.step(1);
    else if (replay !== null) model.debrief.begin(replay);
    else if (command !== null) void model.teach(command);
    else if (cursor !== null) model.debrief.finish();
  }
</script>

<svelte:head><title>{m.page_title({ page: m.desk_wall_title({ code: formatCode(place.code) }) })}</title></svelte:head>
<svelte:window onkeydown={press} />

<main class="no-outline" id="content" tabindex="-1">
  {#if model.trouble !== null}
    <RoomNote
      heading={m.desk_not_here({ code: formatCode(place.code) })}
      words={model.trouble === 'removed' ? m.desk_wall_no_link() : refusalWords(model.trouble)}
    />
  {:else if view === null}
    <p class="muted waiting-note" role="status">{m.desk_entering()}</p>
  {:else}
    {#if scene === 'code'}
      <WallCode {view} />
    {:else if scene === 'brief'}
      <Later part={() => import('../dashboard/wall/WallBrief.svelte')}>
        {#snippet children(WallBrief)}<WallBrief of={view.settings.room} slide={slideOf(view.plan)} />{/snippet}
      </Later>
    {:else if scene === 'ticket'}
      <WallTicket of={view.settings.room} ticket={view.ticket} left={timeLeft(view.plan, clock.now - seenAt)} />
    {:else if scene === 'warm-up'}
      <Later part={() => import('../dashboard/wall/WallWarmUp.svelte')}>
        {#snippet children(WallWarmUp)}<WallWarmUp {view} />{/snippet}
      </Later>
    {:else if scene === 'seats'}
      <h1 class="hidden">{m.wall_find()}</h1>
      <WallSeats {view} />
    {:else if orders !== null && (scene === 'game' || (scene === 'replay' && cursor === null))}
      <div class="soon">
        <h1>{m.wall_last_orders()}</h1>
        <p class="clock" role="timer">{m.order_left({ seconds: orders })}</p>
        <p>{m.wall_last_orders_words()}</p>
      </div>
    {:else if scene === 'game' || scene === 'rooms' || scene === 'missions' || scene === 'question' || scene === 'result'}
      <WallGame {model} {view} left={timeLeft(view.plan, clock.now - seenAt)} />
    {:else if scene === 'discuss'}
      <Later part={() => import('../dashboard/wall/WallDiscussion.svelte')}>
        {#snippet children(WallDiscussion)}<WallDiscussion {view} />{/snippet}
      </Later>
    {:else if scene === 'replay' && cursor !== null}
      {#key cursor.session}
        <Later part={() => import('../dashboard/wall/WallDebrief.svelte')}>
          {#snippet children(WallDebrief)}<WallDebrief line={model.debrief} name={nameOf(cursor.session)} />{/snippet}
        </Later>
      {/key}
    {:else if scene === 'replay'}
      <div class="soon">
        <h1>{m.wall_look()}</h1>
        <p>{isComing ? m.wall_look_coming() : m.wall_look_words()}</p>
      </div>
    {:else}
      <WallEnd {view} />
    {/if}
    <RehearsalBadge rehearsal={rehearsalOf(view)} />
    {#if scene !== 'code'}<WallFoot {view} words={FEET[scene]()} />{/if}
  {/if}
</main>

<style>
  main {
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    height: 100vh;
    overflow: hidden;
  }
  .soon {
    display: grid;
    align-content: center;
    justify-items: center;
    gap: 2vh;
  }
  .soon h1 {
    font: 700 9vh / 1.2 var(--font-display);
  }
  .soon p {
    font-size: 4vh;
  }
  .soon .clock {
    font: 700 26vh / 1 var(--font-display);
    font-variant-numeric: tabular-nums lining-nums;
  }
</style>
