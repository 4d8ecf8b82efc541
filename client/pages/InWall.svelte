<script lang="ts">
  import { onDestroy, onMount, untrack } from 'svelte';
  import { loadedProtocolOf, classProtocols } from '../class/base/class-protocols.ts';
  import WallRecess from '../class/whole/projector/WallRecess.svelte';
  import WallHomework, { projectedHomework } from '../class/homework/WallHomework.svelte';
  import { provideProjectorPanels } from '../class/meetings/steps/panels.ts';
  import WallReplay from '../class/meetings/projector/WallReplay.svelte';
  import { asTyped, inviteAddress } from '../platform/net/invite-address.svelte.ts';
  import WithAnyProtocol from '../ui/parts/WithAnyProtocol.svelte';
  import { playableProtocols } from '../protocol.ts';
  import OpenDebrief from '../replay/debrief/OpenDebrief.svelte';
  import { titleOf, stepViewsOf } from '../class/meetings/steps/table.ts';
  import { shortcuts } from '../platform/browser/shortcuts.ts';
  import { keepAwake } from '../platform/browser/wake-lock.ts';
  import { ClassModel } from '../class/base/class-model.svelte.ts';
  import { projectedNames, withRosterNames } from '../class/people/roster-names.ts';
  import { m } from '#messages';
  import { Connection } from '../platform/net/connection.svelte.ts';
  import { openDashboardSocket } from '../class/base/lean-socket.ts';
  import { formatCode, type Credential } from '../platform/net/credentials.ts';
  import { PolledValue } from '../ui/parts/ticking.svelte.ts';
  import { refusalWords } from '../ui/words/refusals.ts';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import { StepNavigator } from '../class/meetings/agenda/step-navigator.svelte.ts';
  import { stepTimeLeft } from '../class/meetings/step-times.ts';
  import { playedGameTitle } from '../class/meetings/games/session-words.ts';
  import WallCode from '../class/meetings/projector/WallCode.svelte';
  import { rehearsalOf } from '../class/meetings/rehearsal/rehearsal.ts';
  import SittingDialog from '../class/meetings/sittings/SittingDialog.svelte';
  import WallSeats from '../class/meetings/projector/WallSeats.svelte';
  import { provideCast } from '../ui/parts/cast.ts';
  import { splitInstanceId } from '#shared/engine/judge/instances.ts';
  import { withFortName } from '../replay/viewer/forts.ts';

  /** The projector view for the class. It shows no controls, but responds to a presentation clicker. */
  let { credential }: { credential: Credential } = $props();

  provideProjectorPanels({ projectedHomework, WallHomework });

  const protocols = classProtocols();
  // The model is created only once, because a different credential creates a new component.
  const model = untrack(
    () => new ClassModel(playableProtocols(), new Connection(openDashboardSocket(credential.code)), credential, false),
  );
  onDestroy(() => model.closeWhenAnswered());

  const clock = new PolledValue(() => performance.now());

  const view = $derived(
    model.view?.role === 'instructor' ? withRosterNames(model.view, projectedNames(model.view)) : null,
  );
  provideCast(() => view?.settings.room ?? {});
  const cursor = $derived(model.debrief.cursor);
  const step = $derived(view?.agenda.steps[view.agenda.at]);
  const meeting = $derived(view && { model, view, protocol: loadedProtocolOf(protocols, view.settings.room) });
  const pace = new StepNavigator(model, () => meeting);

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

  function press(event: KeyboardEvent): void {
    if (model.resume === null) pace.click(event, CLICKER);
  }

  /** What the footer says. There is none while the class code fills the screen. */
  const foot = $derived.by(() => {
    if (pace.isWaiting || model.status.state === 'offline') return m.plan_waiting();
    if (pace.held !== null) return m.wall_held({ seconds: pace.held.seconds });
    if (cursor !== null) return m.wall_look();
    const held = view?.agenda.held ?? null;
    if (held !== null) return held === 'seats' ? m.wall_find() : null;
    if (step === undefined || view?.recess || stepViewsOf(step).showsCode) return null;
    return step.title ?? stepViewsOf(step).publicName?.() ?? titleOf(step);
  });

  onMount(keepAwake);
  onMount(() => {
    document.documentElement.dataset['projector'] = '';
    return () => {
      delete document.documentElement.dataset['projector'];
    };
  });

  /** A debrief led with the clicker ends when the agenda's step changes. */
  const at = $derived(step?.id);
  $effect(() => {
    void at;
    untrack(() => model.debrief.stop());
  });
</script>

<svelte:head>
  <title>{m.page_title({ page: m.dashboard_wall_title({ code: formatCode(credential.code) }) })}</title>
</svelte:head>

<main class="no-outline" id="content" data-settled={pace.isSettled} {@attach shortcuts(press, { capture: true })}>
  {#if model.trouble !== null}
    <RoomNote
      heading={m.dashboard_not_here({ code: formatCode(credential.code) })}
      words={model.trouble === 'removed' ? m.dashboard_wall_no_link() : refusalWords(model.trouble)}
    />
  {:else if view === null}
    <p class="muted waiting-note" role="status">{m.dashboard_entering()}</p>
  {:else}
    {#if cursor !== null}
      {#key cursor.session}
        <OpenDebrief debrief={model.debrief}>
          {#snippet children(session)}
            <WallReplay
              debrief={model.debrief}
              {session}
              name={withFortName(playedGameTitle(view, splitInstanceId(cursor.session).game), session)}
            />
          {/snippet}
        </OpenDebrief>
      {/key}
    {:else if view.agenda.held === 'code'}
      <WallCode {view} />
    {:else if view.agenda.held === 'seats'}
      <h1 class="hidden">{m.wall_find()}</h1>
      <WallSeats {view} />
    {:else if view.recess}
      <WallRecess {view} />
    {:else if meeting !== null && step !== undefined}
      {const left = $derived(stepTimeLeft(view.agenda, clock.now - model.seenAt))}
      {#key step.id}
        <WithAnyProtocol of={view.settings.room}>
          {@render stepViewsOf(step).projector({ ...meeting, step, left })}
        </WithAnyProtocol>
      {/key}
    {/if}
    <SittingDialog {model} {view} />
    {const rehearsal = $derived(rehearsalOf(view))}
    {#if foot !== null || rehearsal !== undefined}
      <footer>
        {#if rehearsal !== undefined}
          <span role="note">{rehearsal === 'on' ? m.rehearsal_label() : m.rehearsal_ended()}</span>
        {/if}
        {#if foot !== null}
          <b class="breaks">{foot}</b>
          <p>{m.wall_late({ address: asTyped(inviteAddress(view.lan)) })} <strong>{formatCode(view.code)}</strong></p>
        {/if}
      </footer>
    {/if}
  {/if}
</main>

<style>
  main {
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    height: 100vh;
    overflow: hidden;
  }
  footer {
    display: flex;
    align-items: baseline;
    gap: 2vw;
    min-width: 0;
    padding: 1.1vh 2.2vw;
    background: var(--valley-deep);
    color: var(--on-valley-2);
    font-size: 2.5vh;
  }
  b {
    color: var(--on-valley);
    font: 700 2.9vh / 1.3 var(--font-display);
  }
  span {
    flex: none;
    padding-inline: 0.6em;
    border-radius: var(--r-control);
    background: var(--on-valley);
    color: var(--valley-deep);
    font-weight: 700;
  }
  footer p {
    min-width: 0;
    margin-left: auto;
    text-align: end;
  }
  strong {
    color: var(--lantern);
    font: 700 3.6vh / 1.2 var(--font-display);
    letter-spacing: 0.04em;
    white-space: nowrap;
  }
</style>
