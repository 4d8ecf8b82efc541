<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { DebriefPosition } from '#shared/wire/debrief.ts';
  import { keepFocusNear } from '../platform/browser/keep-focus.ts';
  import { ClassModel } from '../class/base/class-model.svelte.ts';
  import { hidden } from '../class/base/hidden.svelte.ts';
  import { provideClassReplays } from '../class/base/replays.ts';
  import { withRosterNames } from '../class/people/roster-names.ts';
  import DashboardFrame from '../class/whole/dashboard/DashboardFrame.svelte';
  import { offersPlayOrTeach } from '../class/meetings/agenda/just-play.ts';
  import AgendaBar from '../class/meetings/agenda/AgendaBar.svelte';
  import AgendaEditor from '../class/meetings/agenda/AgendaEditor.svelte';
  import AgendaSheet from '../class/meetings/agenda/AgendaSheet.svelte';
  import SettingsTab from '../class/whole/dashboard/settings/SettingsTab.svelte';
  import { classProtocols, loadedProtocolOf } from '../class/base/class-protocols.ts';
  import TeachTab from '../class/whole/dashboard/TeachTab.svelte';
  import RoomFull from '../class/meetings/rooms/RoomFull.svelte';
  import Seating from '../class/meetings/rooms/Seating.svelte';
  import SeatingLink from '../class/meetings/rooms/SeatingLink.svelte';
  import StudentsTab from '../class/whole/dashboard/students/StudentsTab.svelte';
  import MarksTab from '../class/whole/dashboard/MarksTab.svelte';
  import { m } from '#messages';
  import Later from '../ui/parts/Later.svelte';
  import { Connection } from '../platform/net/connection.svelte.ts';
  import { openDashboardSocket } from '../class/base/lean-socket.ts';
  import { formatCode, type Credential } from '../platform/net/credentials.ts';
  import { playableProtocols } from '../protocol.ts';
  import Notice from '../game/room/notices/Notice.svelte';
  import NoticeBoard from '../game/room/notices/NoticeBoard.svelte';
  import { refusalWords } from '../ui/words/refusals.ts';
  import { firstDebriefCursor } from '../platform/net/debrief-follow.svelte.ts';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import { forgetOwnClass } from '../accounts/instructor-credentials.ts';
  import { earliestExpiry, noteClass } from '../accounts/class-notes.ts';
  import NoLink from '../class/people/access/NoLink.svelte';
  import OpenAtPublicUrl from '../class/people/access/OpenAtPublicUrl.svelte';
  import WayBackIn from '../class/people/access/WayBackIn.svelte';
  import DamagedRecords from '../class/people/records/DamagedRecords.svelte';
  import RecordNotices from '../class/people/records/RecordNotices.svelte';
  import { rehearsalOf } from '../class/meetings/rehearsal/rehearsal.ts';
  import { playedGameTitle } from '../class/meetings/games/session-words.ts';
  import { DashboardAddress } from '../class/base/dashboard-address.ts';
  import { provideCast } from '../ui/parts/cast.ts';
  import { listed } from '../ui/words/text.ts';
  import LeadDebrief from './LeadDebrief.svelte';
  import { provideUpload } from '../platform/net/pictures.ts';
  import SittingDialog from '../class/meetings/sittings/SittingDialog.svelte';
  import MeetingsTab from '../class/whole/dashboard/term/MeetingsTab.svelte';
  import MeetingSummary from '../class/whole/dashboard/term/MeetingSummary.svelte';
  import { fullDayWords } from '../ui/words/dates.ts';
  import type { MeetingWithSteps } from '#shared/wire/meeting-view.ts';
  import DashboardNotices from '../class/whole/dashboard/DashboardNotices.svelte';
  import { FOR_GOOD } from '#shared/class/meetings/rooms/games.ts';
  import { splitInstanceId } from '#shared/engine/judge/instances.ts';

  interface Props {
    credential: Credential;
    oncredential: (credential: Credential) => void;
    onlost: () => void;
  }
  let { credential, oncredential, onlost }: Props = $props();

  const uid = $props.id();

  // A different credential creates a new component.
  provideUpload(() => credential);
  const model = untrack(
    () => new ClassModel(playableProtocols(), new Connection(openDashboardSocket(credential.code)), credential),
  );
  const address = new DashboardAddress(untrack(() => credential.code));
  provideClassReplays(model);
  onDestroy(() => model.closeWhenAnswered());

  const view = $derived(model.view?.role === 'instructor' ? withRosterNames(model.view) : null);
  provideCast(() => view?.settings.room ?? {});
  const title = $derived(view?.name ?? m.dashboard_title({ code: formatCode(credential.code) }));
  const trouble = $derived(model.trouble);
  const lost = $derived(trouble === 'removed' || trouble?.code === 'bad-token');

  const protocols = classProtocols();
  const protocol = $derived(view && loadedProtocolOf(protocols, view.settings.room));
  let edited = $state.raw<MeetingWithSteps>();
  let readsAgenda = $state(false);
  let agendaHeight = $state(0);

  const unreadable = $derived(view?.unreadable.map((code) => view.rooms.indexOf(code) + 1) ?? []);
  const presented = $derived(address.debrief);
  const debrief = $derived(debriefOf(presented?.room ?? null));

  function debriefOf(room: string | null) {
    return room === null ? model.debrief : model.rooms.get(room)?.debrief;
  }

  function lead(session: string, room: string | null, from?: DebriefPosition): void {
    debriefOf(room)?.begin(firstDebriefCursor(session, from));
    address.lead(session);
  }

  function editAgenda(): void {
    if (view === null) return;
    const summary = view.meetings[view.meeting - 1];
    edited = summary && { ...summary, steps: view.agenda.steps };
  }

  /** When the class goes to another step, the page stops presenting the previous step's game. */
  const stepId = $derived(view?.agenda.steps[view.agenda.at]?.id);
  let shownId: string | undefined;
  $effect.pre(() => {
    const hasMoved = shownId !== undefined && shownId !== stepId;
    shownId = stepId;
    untrack(() => {
      // The URL may not yet show a debrief that has just begun.
      if (!hasMoved || !(model.debrief.leading || presented?.room === null)) return;
      // The server also ends the debrief, but the request that starts it may still be in flight.
      model.debrief.stop();
      address.showStep();
    });
  });

  const tab = $derived(address.tab);
  // A refusal is about the tab on which it came.
  $effect(() => {
    void tab;
    model.refusal = null;
  });

  const name = $derived(view?.name ?? '');
  const keptDays = $derived(
    view?.rehearsal === undefined ? (view?.keeping.scheduled ?? view?.keeping.whole) : undefined,
  );
  $effect(() => {
    if (keptDays !== undefined) noteClass(credential.code, name, keptDays === FOR_GOOD ? null : keptDays);
  });

  const gone = $derived(trouble !== null && trouble !== 'removed' && trouble.code === 'unknown-class');

  $effect(() => {
    if (lost) onlost();
    if (gone) forgetOwnClass(credential.code);
  });
</script>

<svelte:document onfocusin={({ target }) => target instanceof Element && keepFocusNear(target)} />

{#snippet access()}
  {#if view && rehearsalOf(view) === undefined}
    <WayBackIn {model} {view} {credential} />
    <OpenAtPublicUrl {credential} />
  {/if}
{/snippet}

{#snippet betweenMeetings()}
  {#if view && !view.otherSection}
    <p><SeatingLink {view} /></p>
  {/if}
  {@render access()}
{/snippet}

{#if trouble === 'removed' || trouble?.code === 'bad-token'}
  <NoLink code={credential.code} replaced onrecovered={oncredential} />
{:else}
  <DashboardFrame
    {title}
    code={credential.code}
    {model}
    view={trouble === null ? view : null}
    {address}
    panel="{uid}-panel"
  >
    <NoticeBoard {model} offline={m.dashboard_reconnecting}>
      {#if unreadable.length > 0}
        <Notice icon="warn" kind="bad">
          {unreadable.length === 1
            ? m.class_unreadable_one({ number: unreadable[0] ?? 0 })
            : m.class_unreadable({ numbers: listed(unreadable) })}
        </Notice>
      {/if}
      {#if model.refusal !== null}
        <Notice icon="warn" kind="bad" onclose={() => (model.refusal = null)}>{refusalWords(model.refusal)}</Notice>
      {/if}
    </NoticeBoard>
    {#if trouble !== null}
      <RoomNote heading={m.dashboard_not_here({ code: formatCode(credential.code) })} words={refusalWords(trouble)} />
    {:else if view === null || protocol === null}
      <p class="muted waiting-note" role="status">{m.dashboard_entering()}</p>
    {:else}
      {const isPresenting = $derived(presented !== null && debrief !== undefined)}
      <h1 class="hidden">{title}</h1>
      <SittingDialog {model} {view} />
      {#if rehearsalOf(view) !== undefined}
        <Later part={() => import('../class/whole/dashboard/Rehearsal.svelte')}>
          {#snippet children(Rehearsal)}
            <Rehearsal {model} {view} onrecap={(meeting: number) => address.openMeeting(meeting)} />
          {/snippet}
        </Later>
      {/if}
      <DamagedRecords {model} damaged={view.damaged ?? []} />
      {#if view.keeping.endsBeforeStart && keptDays !== undefined}
        <Notice icon="warn">{m.material_too_early({ day: fullDayWords(earliestExpiry(keptDays)) })}</Notice>
      {/if}
      <DashboardNotices {model} {view} />
      <RecordNotices {model} {view} onreview={() => address.showStudents({ filter: 'review' })} />
      <div
        class={['panel no-outline', !isPresenting && 'padded']}
        id="{uid}-panel"
        role="tabpanel"
        tabindex="-1"
        aria-labelledby="{uid}-panel-{tab}"
        style:--foot="{isPresenting ? 0 : agendaHeight}px"
      >
        {#if presented !== null && debrief !== undefined}
          {#key debrief}
            <LeadDebrief
              {debrief}
              session={presented.session}
              name={playedGameTitle(view, splitInstanceId(presented.session).game)}
              isNameless={hidden.names}
              onleave={() => address.leadNoMore()}
            />
          {/key}
        {:else if tab === 'teach' && address.room !== null && view.rooms.includes(address.room)}
          <RoomFull
            {model}
            {view}
            bind:opened={address.room}
            onlead={(session: string) => lead(session, address.room)}
          />
        {:else if address.showsSeating && !view.otherSection}
          <Seating {model} {view} onclose={() => address.showStep()} />
        {:else if tab === 'teach' && view.recess}
          <MeetingSummary {model} {view} sitting={view.recess} access={betweenMeetings} />
        {:else if tab === 'teach' && view.otherSection}
          <p class="readable">{m.team_other_section()}</p>
          <p><button class="button primary" onclick={() => (address.tab = 'meetings')}>{m.team_start_own()}</button></p>
        {:else if tab === 'teach'}
          <TeachTab
            {model}
            {view}
            {access}
            onroom={(code: string) => (address.room = code)}
            onedit={editAgenda}
            onread={() => (readsAgenda = true)}
          />
        {:else if tab === 'meetings'}
          <MeetingsTab
            {model}
            {view}
            {address}
            onlead={(session: string, from?: DebriefPosition) => lead(session, null, from)}
          />
        {:else if tab === 'students'}
          <StudentsTab {model} {view} {address} />
        {:else if tab === 'marks'}
          {#if rehearsalOf(view) === undefined}<WayBackIn {model} {view} {credential} onlyIfUrgent />{/if}
          <MarksTab {model} {view} {address} />
        {:else}
          <SettingsTab {model} {view} {credential} {oncredential} />
        {/if}
      </div>
      {#if !view.otherSection && !isPresenting}
        <AgendaBar
          {model}
          {view}
          isHidden={tab !== 'teach' || view.recess !== undefined || offersPlayOrTeach({ model, view, protocol })}
          bind:height={agendaHeight}
          onnext={() => address.showStep()}
          onedit={editAgenda}
          onread={() => (readsAgenda = true)}
        />
      {/if}
      {#if edited}<AgendaEditor {model} {view} meeting={edited} onclose={() => (edited = undefined)} />{/if}
      {#if readsAgenda && protocol.lecture}
        <AgendaSheet {view} lecture={protocol.lecture} onclose={() => (readsAgenda = false)} />
      {/if}
    {/if}
  </DashboardFrame>
{/if}

<style>
  .panel {
    flex: 1;
  }
  .padded {
    display: flex;
    flex-direction: column;
    gap: var(--s-4);
    padding: var(--s-3) var(--s-5);
  }
  @media (max-width: 36rem) {
    .padded {
      padding-inline: var(--s-2);
    }
  }
</style>
