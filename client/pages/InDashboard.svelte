<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { DebriefPlace } from '../../shared/wire/debrief.ts';
  import { keepFocusNear } from '../platform/browser/keep-focus.ts';
  import { ClassModel } from '../class/model/class-model.svelte.ts';
  import { provideClassReplays } from '../class/model/replays.ts';
  import OwnLink from '../class/dashboard/OwnLink.svelte';
  import PlanRail from '../class/dashboard/plan/PlanRail.svelte';
  import TeachTab from '../class/dashboard/plan/TeachTab.svelte';
  import RoomFull from '../class/rooms/RoomFull.svelte';
  import StudentsTab from '../class/dashboard/students/StudentsTab.svelte';
  import MarksTab from '../class/dashboard/term/MarksTab.svelte';
  import { m } from '../platform/i18n/generated/messages.js';
  import Later from '../ui/parts/Later.svelte';
  import { Connection } from '../platform/net/connection.svelte.ts';
  import { openDeskSocket } from '../platform/net/patched-socket.ts';
  import { formatCode, type Credential } from '../platform/net/credentials.ts';
  import { playableProtocols } from '../protocol.ts';
  import Notice from '../game/room/notices/Notice.svelte';
  import NoticeBoard from '../game/room/notices/NoticeBoard.svelte';
  import { refusalWords } from '../ui/words/refusals.ts';
  import CodeAndStatus from '../ui/parts/CodeAndStatus.svelte';
  import Page from '../ui/parts/Page.svelte';
  import { startOf } from '../platform/net/debrief-follow.svelte.ts';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import LimitWarnings from '../class/dashboard/LimitWarnings.svelte';
  import DashboardTabs from '../class/dashboard/DashboardTabs.svelte';
  import { forgetOwnClass } from '../platform/net/instructor-credentials.ts';
  import { keptUntil, noteClass } from '../platform/net/class-notes.ts';
  import NoLink from '../class/dashboard/NoLink.svelte';
  import ClaimList from '../class/dashboard/students/ClaimList.svelte';
  import DamagedRecords from '../class/dashboard/students/DamagedRecords.svelte';
  import RecordNotices from '../class/dashboard/students/RecordNotices.svelte';
  import type { Filter } from '../class/dashboard/students/student-list.ts';
  import { attendanceOf } from '../ui/words/identities.ts';
  import { rehearsalOf } from '../class/dashboard/rehearsal/rehearsal.ts';
  import { gameWords } from '../class/dashboard/games/session-words.ts';
  import { DashboardAddress } from '../class/dashboard/dashboard-address.ts';
  import { provideCast } from '../ui/parts/cast.ts';
  import { listed } from '../ui/words/text.ts';
  import LeadDebrief from './LeadDebrief.svelte';
  import TeamCard from '../class/dashboard/team/TeamCard.svelte';
  import DeleteClass from '../class/dashboard/DeleteClass.svelte';
  import { positionWords, teacherName } from '../class/dashboard/team/team-words.ts';
  import { provideUpload } from '../platform/net/pictures.ts';
  import { currentSittingWords } from '../ui/words/gradebook.ts';
  import CurrentSitting from '../class/meetings/CurrentSitting.svelte';
  import NextSitting from '../class/meetings/NextSitting.svelte';
  import SittingDialog from '../class/meetings/SittingDialog.svelte';
  import { ownSections } from '../class/meetings/sections.ts';
  import MeetingsTab from '../class/dashboard/term/MeetingsTab.svelte';
  import { fullDayWords } from '../ui/words/dates.ts';
  import { findMeeting } from '../../shared/class/state/meeting-list.ts';

  interface Props {
    place: Credential;
    /** Called when the instructor's token is replaced. */
    onplace: (place: Credential) => void;
    /** Called when the token is no longer valid. */
    onlost: () => void;
  }
  let { place, onplace, onlost }: Props = $props();

  const uid = $props.id();

  // A different credential creates a new component.
  provideUpload(() => place);
  const model = untrack(() => new ClassModel(playableProtocols(), new Connection(openDeskSocket(place.code)), place));
  const address = new DashboardAddress(untrack(() => place.code));
  provideClassReplays(model);
  onDestroy(() => model.close());

  let filter = $state<Filter>('all');

  const view = $derived(model.view?.role === 'instructor' ? model.view : null);
  provideCast(() => view?.settings.room ?? {});
  const title = $derived(view?.name ?? m.desk_title({ code: formatCode(place.code) }));
  const trouble = $derived(model.trouble);
  const lost = $derived(trouble === 'removed' || trouble?.code === 'bad-token');

  const isBesideOtherPlan = $derived(
    address.tab === 'meetings' &&
      address.meeting !== null &&
      findMeeting(view?.meetings ?? [], address.meeting)?.number !== view?.meeting,
  );
  const unreadable = $derived(view?.unreadable.map((code) => view.rooms.indexOf(code) + 1) ?? []);
  const presented = $derived(address.debrief);
  /** The debrief to present: the class's or one room's. */
  const debrief = $derived(debriefOf(presented?.room ?? null));

  function debriefOf(room: string | null) {
    return room === null ? model.debrief : model.rooms.get(room)?.debrief;
  }

  function nameOf(session: string): string {
    const game = view?.played.find((one) => one.session === session);
    return view && game ? gameWords(game, view) : '';
  }

  function lead(session: string, room: string | null, from?: DebriefPlace): void {
    debriefOf(room)?.begin(startOf(session, from));
    address.lead(session);
  }

  function leadClass(session: string, from?: DebriefPlace): void {
    lead(session, null, from);
  }

  function review(): void {
    filter = 'review';
    address.tab = 'students';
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
  $effect(() => {
    void tab;
    model.refusal = null;
  });

  const name = $derived(view?.name ?? '');
  const keptDays = $derived(
    view?.rehearsal === undefined ? (view?.keeping.scheduled ?? view?.keeping.whole) : undefined,
  );
  $effect(() => {
    if (keptDays !== undefined) noteClass(place.code, name, keptDays);
  });

  const gone = $derived(trouble !== null && trouble !== 'removed' && trouble.code === 'unknown-class');

  $effect(() => {
    if (lost) onlost();
    if (gone) forgetOwnClass(place.code);
  });
</script>

<svelte:document onfocusin={({ target }) => target instanceof Element && keepFocusNear(target)} />

{#snippet access()}
  {#if view !== null && rehearsalOf(view) === undefined && model.may('owner')}
    <OwnLink {place} {view} {model} {onplace} />
  {/if}
{/snippet}

{#if trouble === 'removed' || trouble?.code === 'bad-token'}
  <NoLink code={place.code} replaced onrecovered={onplace} />
{:else}
  <Page {title}>
    {#snippet bar()}<CodeAndStatus code={place.code} {model} />{/snippet}
    <NoticeBoard {model} offline={m.desk_reconnecting}>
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
      <RoomNote heading={m.desk_not_here({ code: formatCode(place.code) })} words={refusalWords(trouble)} />
    {:else if view === null}
      <p class="muted waiting-note" role="status">{m.desk_entering()}</p>
    {:else}
      <h1 class="hidden">{title}</h1>
      <SittingDialog {model} {view} />
      <div class:desk={!view.otherSection}>
        {#if !view.otherSection}<PlanRail
            {model}
            {view}
            {isBesideOtherPlan}
            onnext={() => address.showStep()}
            onresults={() => (address.tab = 'marks')}
          />{/if}
        <div class="board">
          {#if rehearsalOf(view) !== undefined}
            <Later part={() => import('../class/dashboard/rehearsal/Rehearsal.svelte')}>
              {#snippet children(Rehearsal)}<Rehearsal {model} {view} />{/snippet}
            </Later>
          {/if}
          {#if view.you}<p class="you small muted breaks">
              <bdi>{teacherName(view, view.you.id)}</bdi> · {positionWords(view.you)}
            </p>{/if}
          <DamagedRecords {model} damaged={view.damaged ?? []} />
          <LimitWarnings warnings={view.warnings} />
          {#if view.keeping.endsBeforeStart && keptDays !== undefined}
            <Notice icon="warn">{m.material_too_early({ day: fullDayWords(keptUntil(keptDays)) })}</Notice>
          {/if}
          <ClaimList {model} {view} />
          <RecordNotices {view} onreview={review} />
          {#if presented !== null && debrief !== undefined}
            {#key debrief}
              <LeadDebrief
                {debrief}
                session={presented.session}
                name={nameOf(presented.session)}
                onleave={() => address.leadNoMore()}
              />
            {/key}
          {:else}
            <div class="row spread">
              <DashboardTabs bind:tab={address.tab} panel="{uid}-panel" />
              <p class="counts muted breaks">
                {#if view.name}<bdi>{view.name}</bdi>{/if}
                <span>{m.now_here(attendanceOf(view))}</span>
                <span>{currentSittingWords(view)}</span>
              </p>
            </div>
            <!-- The content of the selected tab. -->
            <div
              class="panel stack-4 pad-4 no-outline"
              id="{uid}-panel"
              role="tabpanel"
              tabindex="-1"
              aria-labelledby="{uid}-panel-{address.tab}"
            >
              {#if address.tab === 'teach' && address.room !== null && view.rooms.includes(address.room)}
                <RoomFull
                  {model}
                  {view}
                  bind:opened={address.room}
                  onlead={(session: string) => lead(session, address.room)}
                />
              {:else if address.tab === 'teach' && view.otherSection}
                <p class="readable">{m.team_other_section()}</p>
                {#if ownSections(view).length > 0}<NextSitting {model} {view} />{/if}
              {:else if address.tab === 'teach'}
                <CurrentSitting {model} {view} />
                <TeachTab {model} {view} onroom={(code: string) => (address.room = code)} {access} />
              {:else if address.tab === 'students'}
                <StudentsTab {model} {view} bind:filter />
                {#if model.may('owner') && rehearsalOf(view) === undefined}
                  <TeamCard {model} {view} />
                  {@render access()}
                  <DeleteClass {model} code={view.code} />
                {/if}
              {:else if address.tab === 'meetings'}
                <MeetingsTab
                  {model}
                  {view}
                  opened={address.meeting}
                  onopen={(key) => address.openMeeting(key)}
                  onlead={leadClass}
                  onstarted={() => address.showStep()}
                />
              {:else}<MarksTab {model} {view} />
              {/if}
            </div>
          {/if}
        </div>
      </div>
    {/if}
  </Page>
{/if}

<style>
  .desk {
    display: grid;
    grid-template-columns: 19rem minmax(0, 1fr);
  }
  .board {
    min-width: 0;
  }
  @media (max-width: 60rem) {
    .desk {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  @media (max-width: 60rem) and (min-height: 501px) {
    /* The Next button covers the bottom of the page. */
    .board {
      --foot: 6.5rem;
      /* Its text is longest during a question. */
      padding-bottom: 12rem;
    }
  }
  .row {
    gap: 0 var(--s-4);
    padding: 0 var(--s-4);
    border-bottom: 1px solid var(--edge);
  }
  .you {
    padding: var(--s-2) var(--s-4) 0;
  }
  .counts {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s-4);
    padding: var(--s-2) 0;
    font-weight: 600;
  }
  @media (max-width: 420px) {
    .row,
    .panel {
      padding-inline: var(--s-2);
    }
    .counts {
      display: none;
    }
  }
</style>
