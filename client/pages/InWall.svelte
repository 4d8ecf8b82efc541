<script lang="ts">
  import { onDestroy, onMount, untrack } from 'svelte';
  import { protocolIn } from '../../shared/game/protocol-id.ts';
  import { classProtocols } from '../class/class-protocols.ts';
  import WithProtocol from '../parts/WithProtocol.svelte';
  import { offeredProtocols } from '../protocol.ts';
  import { titleOf, viewsOf } from '../steps/table.ts';
  import { keepAwake } from '../browser/wake-lock.ts';
  import { ClassModel } from '../class/class-model.svelte.ts';
  import { m } from '../i18n/generated/messages.js';
  import Later from '../parts/Later.svelte';
  import { Connection } from '../net/connection.svelte.ts';
  import { openDeskSocket } from '../net/patched-socket.ts';
  import { formatCode, type Credential } from '../net/credentials.ts';
  import { Ticking } from '../parts/ticking.svelte.ts';
  import { refusalWords } from '../words/refusals.ts';
  import RoomNote from '../parts/RoomNote.svelte';
  import { Pace } from '../dashboard/plan/pace.svelte.ts';
  import { timeLeft } from '../class/step-times.ts';
  import { roomWords } from '../dashboard/rooms/seat-options.ts';
  import WallCode from '../dashboard/wall/WallCode.svelte';
  import RehearsalBadge from '../class/RehearsalBadge.svelte';
  import { rehearsalOf } from '../dashboard/rehearsal/rehearsal.ts';
  import WallFoot from '../dashboard/wall/WallFoot.svelte';
  import WallSeats from '../dashboard/wall/WallSeats.svelte';
  import { provideCast } from '../parts/cast.ts';

  /** The projector view for the class. It shows no controls, but obeys a clicker. */
  let { place }: { place: Credential } = $props();

  const protocols = classProtocols();
  // A different credential creates a new component.
  const model = untrack(() => new ClassModel(offeredProtocols(), new Connection(openDeskSocket(place.code)), place));
  onDestroy(() => model.close());

  let seenAt = $state(0);
  const clock = new Ticking(() => performance.now());

  const view = $derived(model.view?.role === 'instructor' ? model.view : null);
  provideCast(() => view?.settings.room ?? {});
  const cursor = $derived(model.debrief.cursor);
  const step = $derived(view?.agenda.steps[view.agenda.at]);
  const meeting = $derived(view && { model, view, protocol: protocolIn(protocols, view.settings.room) });
  const pace = new Pace(model, () => meeting);

  /** Clickers differ in the keys that they send. */
  const CLICKER = {
    PageDown: 'next',
    ArrowRight: 'next',
    ArrowDown: 'next',
    ' ': 'next',
    PageUp: 'back',
    ArrowLeft: 'back',
    ArrowUp: 'back',
  } as const;

  /** What the footer says. There is none while the class code fills the screen. */
  const foot = $derived.by(() => {
    if (pace.held !== null) return m.wall_held({ seconds: pace.held.seconds });
    if (cursor !== null) return m.wall_look();
    const held = view?.agenda.held ?? null;
    if (held !== null) return held === 'seats' ? m.wall_find() : null;
    if (step === undefined || viewsOf(step).showsCode) return null;
    return step.title ?? viewsOf(step).publicName?.() ?? titleOf(step);
  });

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
  const at = $derived(step?.id);
  $effect(() => {
    void at;
    untrack(() => model.debrief.stop());
  });
</script>

<svelte:head><title>{m.page_title({ page: m.desk_wall_title({ code: formatCode(place.code) }) })}</title></svelte:head>
<svelte:window onkeydowncapture={(event: KeyboardEvent) => pace.click(event, CLICKER)} />

<main class="no-outline" id="content" tabindex="-1" data-settled={pace.isSettled}>
  {#if model.trouble !== null}
    <RoomNote
      heading={m.desk_not_here({ code: formatCode(place.code) })}
      words={model.trouble === 'removed' ? m.desk_wall_no_link() : refusalWords(model.trouble)}
    />
  {:else if view === null}
    <p class="muted waiting-note" role="status">{m.desk_entering()}</p>
  {:else}
    {#if cursor !== null}
      {#key cursor.session}
        <Later part={() => import('../dashboard/wall/WallDebrief.svelte')}>
          {#snippet children(WallDebrief)}<WallDebrief line={model.debrief} name={nameOf(cursor.session)} />{/snippet}
        </Later>
      {/key}
    {:else if view.agenda.held === 'code'}
      <WallCode {view} />
    {:else if view.agenda.held === 'seats'}
      <h1 class="hidden">{m.wall_find()}</h1>
      <WallSeats {view} />
    {:else if meeting !== null && step !== undefined}
      {@const left = timeLeft(view.agenda, clock.now - seenAt)}
      {#key step.id}
        <WithProtocol of={view.settings.room} full>
          {@render viewsOf(step).projector({ ...meeting, step, left })}
        </WithProtocol>
      {/key}
    {/if}
    <RehearsalBadge rehearsal={rehearsalOf(view)} />
    {#if foot !== null}<WallFoot {view} words={foot} />{/if}
  {/if}
</main>

<style>
  main {
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    height: 100vh;
    overflow: hidden;
  }
</style>
