<script lang="ts">
  import { untrack } from 'svelte';
  import type { Section } from '#shared/class/base/sections.ts';
  import { minutesOf } from '#shared/class/meetings/agenda/agenda.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { newId } from '#client/platform/net/new-id.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { classProtocols, loadedProtocolOf } from '#client/class/base/class-protocols.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import MoreMenu from '#client/class/base/parts/MoreMenu.svelte';
  import { termAttendance } from '#client/class/marks/results/results.ts';
  import { watchGradebook } from '#client/class/marks/watch-gradebook.svelte.ts';
  import AddUnit from '#client/class/material/AddUnit.svelte';
  import { hasUnit, unitMaterial } from '#client/class/material/unit.ts';
  import { isAgendaUntouched } from '#client/class/meetings/agenda/just-play.ts';
  import { isUnstarted, nearestAgenda } from '#client/class/meetings/meeting-list.ts';
  import OutcomesSwitch from '#client/class/meetings/rooms/OutcomesSwitch.svelte';
  import { withoutEarlyZeros } from '#client/class/meetings/running-meeting.ts';
  import DatesDialog from '#client/class/meetings/sittings/DatesDialog.svelte';
  import { latestMeeting, nextMeetingOf } from '#client/class/meetings/term.ts';
  import ClassTrend from './ClassTrend.svelte';
  import FollowUps from './FollowUps.svelte';
  import NextMeeting from './NextMeeting.svelte';
  import Reteach from './Reteach.svelte';
  import StartMeeting from './StartMeeting.svelte';
  import TermTable from './TermTable.svelte';
  import { watchTrend } from './watch-trend.svelte.ts';

  /** The Meetings tab while no meeting's page is open: this week, the class's trend, and the term. */
  interface Props extends DashboardProps {
    address: DashboardAddress;
    /** The id of the term's heading. The button that opens a meeting has this id, a hyphen and the meeting's key. */
    id: string;
  }
  let { model, view, address, id }: Props = $props();

  const protocols = classProtocols();
  const gradebook = watchGradebook(() => ({ model, view }));
  const trend = watchTrend(() => ({ model, view, section: null }));

  const stored = $derived(gradebook.answer?.gradebook ?? null);
  /** As the Marks tab shows it, so that a running meeting has the same mean on both. */
  const book = $derived(stored && untrack(() => withoutEarlyZeros(stored, view)));
  const attendance = $derived(book && termAttendance(view, book));
  const next = $derived(nextMeetingOf(view));
  const unbegun = $derived(view.meetings[next.isLive ? next.meeting : next.meeting - 1]?.key);
  const mayEdit = $derived(model.may('co-instructor'));
  const isUnderWay = $derived(latestMeeting(view) > 0);
  const unit = $derived(unitMaterial(protocols));
  const isSpare = $derived(
    view.meeting === view.meetings.length &&
      view.meetings.at(-1)?.topic === null &&
      isUnstarted(view) &&
      isAgendaUntouched({ view, protocol: loadedProtocolOf(protocols, view.settings.room) }),
  );
  let starter = $state<StartMeeting>();
  let dialog = $state<'dates' | 'unit' | null>(null);

  const start = (meeting: MeetingSummary, section?: Section | null): void => starter?.offer(meeting, section);

  function add(): void {
    const { outline } = protocolIn(protocols, view.meetings.at(-1) ?? {});
    const steps = nearestAgenda(outline, minutesOf(view.agenda.steps), view.meetings);
    void model.teach({ type: 'add-meeting', id: newId(), topic: null, protocol: outline.id, steps });
  }
</script>

<div class="overview stack-3 one-column">
  <div class="cards">
    {#key view.meetings[next.meeting - 1]?.key}
      <NextMeeting {model} {view} {address} {next} onstart={start} onadd={add} />
    {/key}
    {#key unbegun}<Reteach {model} {view} {address} needs={trend.answer?.needs ?? null} meeting={unbegun} />{/key}
  </div>
  <div class="cards">
    {#if book && attendance}<FollowUps {view} {book} {attendance} {address} />{/if}
    <ClassTrend
      {model}
      {view}
      whole={trend}
      live={next.isLive ? next.meeting : null}
      onstudents={(filter: Concept, section: Section | null) => address.showStudents({ filter, section })}
    />
  </div>
  <section class="term card pad-4 stack-1 one-column full-row" aria-labelledby={id}>
    <header class="line-2">
      <h2 class="heading-4" {id}>{m.meetings_heading()}</h2>
      {#if mayEdit}
        <button class="button plain" aria-haspopup="dialog" onclick={() => (dialog = 'dates')}>{m.dates_set()}</button>
        <button class="button" onclick={({ detail }) => detail > 1 || add()}>{m.meetings_add()}</button>
      {/if}
      <MoreMenu label={m.meetings_more_term()}>
        {#if mayEdit && isUnderWay && !hasUnit(view, unit)}
          <button class="button" aria-haspopup="dialog" onclick={() => (dialog = 'unit')}>{m.unit_add()}…</button>
        {/if}
        <OutcomesSwitch />
      </MoreMenu>
    </header>
    <TermTable {model} {view} {address} {id} {book} {attendance} onstart={start} ondates={() => (dialog = 'dates')} />
    {#if mayEdit && !isUnderWay}
      <div class="unit"><AddUnit {model} {view} {isSpare} /></div>
    {/if}
  </section>
</div>
<StartMeeting bind:this={starter} {model} {view} onstarted={() => address.showStep()} />
{#if dialog === 'dates'}
  <DatesDialog {model} {view} onclose={() => (dialog = null)} />
{:else if dialog === 'unit'}
  <Dialog title={m.unit_add()} onclose={() => (dialog = null)}><AddUnit {model} {view} {isSpare} /></Dialog>
{/if}

<style>
  .cards {
    display: flex;
    flex-direction: column;
    gap: var(--s-3);
  }
  .cards > :global(section.card) {
    flex: 1;
  }
  .term {
    padding-top: var(--s-3);
  }
  .unit > :global(div) {
    margin-top: var(--s-2);
  }
  .term h2 {
    margin-inline-end: auto;
  }
  .term :global(.menu > .square) {
    border-color: transparent;
    background: none;
  }
  @media (pointer: fine) {
    .overview {
      --touch: 2.25rem;
    }
  }
  @media (min-width: 62rem) {
    .overview {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    }
  }
  @media (max-width: 36rem) {
    .term h2 {
      flex-basis: 100%;
    }
    .term header > .plain {
      order: 1;
      margin-inline-end: auto;
    }
    .term header > :global(.menu) {
      order: 2;
    }
  }
</style>
