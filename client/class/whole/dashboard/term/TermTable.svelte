<script lang="ts">
  import { grouped } from '#shared/class/base/collections.ts';
  import { homeworkColumnId } from '#shared/class/base/columns.ts';
  import type { Section } from '#shared/class/base/sections.ts';
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import { currentTraits } from '#shared/class/meetings/agenda/step-traits.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import { m } from '#messages';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import { LiveQuery } from '#client/class/base/fetched.svelte.ts';
  import AssignmentDialog from '#client/class/homework/assign/AssignmentDialog.svelte';
  import HomeworkCell from '#client/class/homework/HomeworkCell.svelte';
  import HomeworkForms from '#client/class/homework/HomeworkForms.svelte';
  import AttemptsDownload from '#client/class/marks/exports/AttemptsDownload.svelte';
  import type { AttendanceCount } from '#client/class/marks/results/results.ts';
  import { homeworkAfter, latestMeeting, meetingSections, type HomeworkView } from '#client/class/meetings/term.ts';
  import TermRow from './TermRow.svelte';

  interface Props extends DashboardProps {
    address: DashboardAddress;
    /** The id of its heading. The button that opens a meeting has this id, a hyphen and the meeting's key. */
    id: string;
    book: Gradebook | null;
    attendance: ReadonlyMap<number, AttendanceCount> | null;
    onstart: (meeting: MeetingSummary, section?: Section) => void;
    ondates: () => void;
  }
  let { model, view, address, id, book, attendance, onstart, ondates }: Props = $props();

  /** The pause before asking again while the server has games left to judge. */
  const JUDGING_MS = 1000;

  const mayEdit = $derived(model.may('co-instructor'));
  const latest = $derived(latestMeeting(view));
  const others = $derived(homeworkAfter(view, null));
  const played = $derived(view.played);
  const games = $derived(grouped(played, ({ meeting, gone }) => (meeting === undefined || gone ? [] : [meeting])));
  const strays = $derived(
    meetingSections(view).includes(null)
      ? 0
      : (book?.rows.filter(({ section, dropped }) => section === undefined && !dropped).length ?? 0),
  );

  function changes(): string | null {
    const { isWrapUp } = currentTraits(view.agenda);
    const over = [...games].filter(([meeting]) => isWrapUp || meeting !== view.meeting).map(([, { length }]) => length);
    return games.size === 0 ? null : [over, view.sittings?.length, model.status.state].join();
  }
  const results = new LiveQuery(() => model.request('gameResults', {}), changes, {
    staleIn: ({ partial }) => (partial ? JUDGING_MS : null),
  });

  let forms = $state<HomeworkForms>();
  let shownNumber = $state<number | null>(null);
  const shown = $derived(view.assignments.find(({ assignment }) => assignment === shownNumber));

  function openHomework(one: HomeworkView, assigns: boolean): void {
    if ('id' in one) void forms?.edit(one.id, assigns);
    else shownNumber = one.assignment;
  }

  const showUnfinished = (assignment: number): void => address.showStudents({ filter: homeworkColumnId(assignment) });
  const cellProps = $derived({ book, mayEdit, onopen: openHomework, onunfinished: showUnfinished });
</script>

<table class="breaks" aria-labelledby={id}>
  <thead class="small muted">
    <tr>
      <th scope="col" class="meeting">{m.meetings_number()}</th>
      <th scope="col" class="came">{m.meetings_attendance()}</th>
      <th scope="col" class="games">{m.meetings_games_heading()}</th>
      <th scope="col" class="ticket">{m.plan_ticket()}</th>
      <th scope="col">{m.homework_heading()}</th>
      <td class="more"></td>
    </tr>
  </thead>
  <tbody>
    {#each view.meetings as summary, i (summary.key)}
      {const meeting = $derived(i + 1)}
      {const own = $derived(homeworkAfter(view, summary.key))}
      <TermRow
        {model}
        {view}
        {address}
        id="{id}-{summary.key}"
        {summary}
        {meeting}
        {book}
        came={attendance?.get(meeting)}
        games={games.get(meeting)?.length ?? 0}
        results={results.answer?.meetings[meeting]}
        onstart={(section?: Section) => onstart(summary, section)}
        {ondates}
        onhomework={() => void forms?.add(summary.key)}
      >
        {#snippet homework(hasBegun: boolean, planned: number | null)}
          {#if own.length > 0}
            <HomeworkCell homework={own} {planned} isDue={hasBegun} {...cellProps} />
          {:else if mayEdit && (meeting === latest || meeting === latest + 1)}
            <button class="bare-button text-button small muted" onclick={() => forms?.add(summary.key)}>
              {m.homework_add()}
            </button>
          {/if}
        {/snippet}
      </TermRow>
    {/each}
    {#if others.length > 0}
      <tr>
        <th class="others muted" scope="row" colspan="4">{m.homework_other()}</th>
        <td class="others"><HomeworkCell homework={others} {...cellProps} /></td>
        <td></td>
      </tr>
    {/if}
  </tbody>
</table>
{#if strays > 0}<p class="small muted">{m.meetings_no_section({ count: strays })}</p>{/if}
<HomeworkForms bind:this={forms} {model} {view} onassigned={(assignment: number) => (shownNumber = assignment)} />
{#if shown !== undefined}
  <AssignmentDialog
    {model}
    {view}
    assignment={shown}
    onresults={() => (address.column = homeworkColumnId(shown.assignment))}
    onclose={() => (shownNumber = null)}
  >
    {#if 'lesson' in shown && shown.attempts > 0}<AttemptsDownload {model} {view} assignment={shown} />{/if}
  </AssignmentDialog>
{/if}

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  table :global(:where(th, td)) {
    padding: 0;
    font-weight: 400;
    text-align: start;
  }
  tbody :global(tr) {
    border-top: 1px solid var(--edge);
  }
  @media (min-width: 62rem) {
    table :global(:where(th, td)) {
      padding-block: var(--s-1);
    }
    table :global(:where(th, td):not(:last-child)) {
      padding-inline-end: var(--s-4);
    }
    tbody :global(.hasBegun > *) {
      padding-block: var(--s-2);
    }
    .meeting {
      width: 22%;
    }
    .came {
      width: 11%;
    }
    .games {
      width: 22%;
    }
    .ticket {
      width: 15.5%;
    }
    .more {
      width: 8.25rem;
    }
  }
  @media not all and (min-width: 62rem) {
    table,
    tbody {
      display: block;
    }
    thead {
      display: none;
    }
    tbody :global(tr) {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
      padding-block: var(--s-2);
    }
    .others {
      flex-basis: 100%;
    }
  }
</style>
