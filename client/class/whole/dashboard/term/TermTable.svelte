<script lang="ts">
  import { tick } from 'svelte';
  import type { MeetingKey, MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import type { Section } from '#shared/class/base/sections.ts';
  import { findMeeting } from '#shared/class/meetings/meeting-list.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { oneAtATime } from '#shared/host/base/one-at-a-time.ts';
  import { m } from '#messages';
  import { dayWords } from '#client/ui/words/dates.ts';
  import HomeworkForms from '#client/class/homework/HomeworkForms.svelte';
  import { isUnstarted, meetingTitle } from '#client/class/meetings/meeting-list.ts';
  import { heldMeetingTime } from '#client/class/base/dates.ts';
  import {
    meetingSections,
    homeworkAfter,
    plannedDay,
    sittingsSoFar,
    type HomeworkView,
  } from '#client/class/meetings/term.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { classProtocols } from '#client/class/base/class-protocols.ts';
  import { storedEdits } from '#client/class/meetings/unsaved-agenda.ts';
  import MoreMenu from '#client/class/base/parts/MoreMenu.svelte';
  import { watchGradebook } from '#client/class/marks/watch-gradebook.svelte.ts';
  import AssignmentDialog from '#client/class/homework/assign/AssignmentDialog.svelte';
  import HomeworkCell from '#client/class/homework/HomeworkCell.svelte';
  import AttemptsDownload from '#client/class/marks/exports/AttemptsDownload.svelte';
  import MeetingResult from '#client/class/marks/results/MeetingResult.svelte';
  import { understandingAt } from '#client/class/marks/results/results.ts';
  import SittingCell from './SittingCell.svelte';
  import StartDialog from '#client/class/meetings/sittings/StartDialog.svelte';

  interface Props extends DashboardProps {
    /** The id of its heading. The button that opens a meeting has this id, a hyphen and the meeting's key. */
    id: string;
    onopen: (key: MeetingKey, atDetails?: boolean) => unknown;
    onteach: () => void;
    onresults: (assignment: number) => void;
    ondates: () => void;
  }
  let { model, view, id, onopen, onteach, onresults, ondates }: Props = $props();

  /** With more sections than this, they all share one column. */
  const MAX_COLUMNS = 4;

  const protocols = classProtocols();
  const inTurn = oneAtATime();
  const gradebook = watchGradebook(() => ({ model, view }));
  const book = $derived(gradebook.answer?.gradebook ?? null);
  const wholeBook = $derived(view.you?.sections ? null : book);
  const mayEdit = $derived(model.may('co-instructor'));
  const groups = $derived(meetingSections(view));
  const columns = $derived(groups.length > MAX_COLUMNS ? [groups] : groups.map((one) => [one]));
  const sittings = $derived(sittingsSoFar(view));
  const upcoming = $derived(view.meetings.filter(({ number }) => number === null));
  const strays = $derived(
    groups.includes(null)
      ? 0
      : (book?.rows.filter(({ section, dropped }) => section === undefined && !dropped).length ?? 0),
  );
  const others = $derived(homeworkAfter(view, null));

  let forms = $state<HomeworkForms>();
  let shownNumber = $state<number | null>(null);
  const shown = $derived(view.assignments.find(({ assignment }) => assignment === shownNumber));
  /** `from`: the sitting that the dialog said it would end. */
  let starting = $state.raw<{ meeting: MeetingSummary; section?: Section | null; from: number } | null>(null);

  const headingOf = ([first = null, second]: readonly (Section | null)[]): string =>
    first === null || second !== undefined ? m.meetings_attendance() : first;

  function openHomework(one: HomeworkView, assigns: boolean): void {
    if ('id' in one) void forms?.edit(one.id, assigns);
    else shownNumber = one.assignment;
  }

  /** Nothing needs confirming unless a sitting would end. */
  function offer(meeting: MeetingSummary, section: Section | null): void {
    if (isUnstarted(view)) void start(meeting, section, sittings.length);
    else starting = { meeting, section, from: sittings.length };
  }

  async function start({ key, number }: MeetingSummary, section: Section | null, from: number): Promise<void> {
    starting = null;
    const meeting = number ?? view.meetings.length - upcoming.length + 1;
    const first = String(upcoming[0]?.key);
    const jumpsAhead = number === null && key !== first;
    if (jumpsAhead && (await model.teach({ type: 'move-meeting', meeting: String(key), before: first })) !== null)
      return model.withdrawRefusalIf((now) => findMeeting(now.meetings, key)?.number === meeting);
    if ((await model.teach({ type: 'hold-meeting', from, meeting, section })) !== null) return;
    onteach();
  }

  async function move(one: MeetingSummary, by: -1 | 1): Promise<void> {
    const before = upcoming[upcoming.indexOf(one) + (by === 1 ? 2 : -1)]?.key.toString() ?? null;
    if ((await model.teach({ type: 'move-meeting', meeting: String(one.key), before })) !== null) return;
    await tick();
    document.getElementById(`${id}-${one.key}`)?.focus();
  }
</script>

{#snippet action(label: string, onclick: () => unknown)}
  <button class="button plain" {onclick}>{label}</button>
{/snippet}

{#snippet row(one: MeetingSummary, meeting: number)}
  {const { key, number, topic } = $derived(one)}
  {const subject = $derived(protocolIn(protocols, one).cast.title())}
  {const games = $derived(view.played.filter((game) => game.meeting === number && !game.gone).length)}
  {const hasBegun = $derived(sittings.some((sitting) => sitting.held && sitting.meeting === number))}
  {const day = $derived(one.began === null ? plannedDay(one, null) : heldMeetingTime(one.began, one.dates))}
  {const homework = $derived(homeworkAfter(view, key))}
  <tr>
    <td class="number">
      <b>{meeting}</b>{#if day !== null}<span class="small muted">{dayWords(day)}</span>{/if}
    </td>
    <th class="topic" scope="row">
      <button
        class="bare-button text-button heading-3"
        id="{id}-{key}"
        aria-label={meetingTitle(view, { ...one, topic: topic ?? subject })}
        onclick={() => onopen(key)}
      >
        <bdi>{topic ?? subject}</bdi>
      </button>
      <p class="small muted line-1-2">
        <!-- Omit the protocol if the topic names it, because the topic may be more exact, as "Multi-Paxos" is. -->
        {#if topic?.includes(subject) === false}<span>{subject}</span>{/if}
        {#if games > 0}
          <button class="bare-button text-button" onclick={() => onopen(key)}>
            {m.meetings_games({ count: games })}
          </button>
        {/if}
        {#if storedEdits(view.code, key).value !== null}<span>{m.meetings_unsaved()}</span>{/if}
      </p>
    </th>
    {#each columns as sections, i (i)}
      <td class="attendance">
        {#each sections as section (section)}
          <div class={['sitting line-0', { shared: sections.length > 1 }]}>
            {#if section !== null}<bdi class="label small muted">{section}</bdi>{/if}
            <SittingCell
              {view}
              {book}
              meeting={one}
              sitting={{ meeting, section }}
              onstart={() => offer(one, section)}
              {onteach}
            />
          </div>
        {/each}
      </td>
    {/each}
    <td class="result">
      {#if hasBegun && book !== null}
        <div class="stack-1">
          <MeetingResult {model} {view} {meeting} understanding={understandingAt(book, meeting)} {inTurn} />
        </div>
      {/if}
    </td>
    <td class="homework">
      <div class="stack-2">
        {#if homework.length > 0}<span class="cell-label small muted">{m.homework_heading()}</span>{/if}
        <HomeworkCell
          {homework}
          book={wholeBook}
          planned={hasBegun ? null : day}
          isDue={hasBegun}
          {mayEdit}
          onopen={openHomework}
        />
        {#if homework.length === 0 && mayEdit}
          <p class="small muted">
            <button class="bare-button text-button" onclick={() => forms?.add(key)}>{m.homework_add()}</button>
          </p>
        {/if}
      </div>
    </td>
    <td class="more">
      <MoreMenu label={m.meetings_more({ meeting })}>
        {@render action(m.meetings_open(), () => onopen(key, true))}
        {#if mayEdit || number !== null || one === upcoming[0]}
          {@render action(
            hasBegun ? m.meetings_start_again() : m.meetings_start_now(),
            () => (starting = { meeting: one, from: sittings.length }),
          )}
        {/if}
        {#if mayEdit}
          {#if hasBegun && groups.length > 1}{@render action(m.meetings_wrong_section(), () => onopen(key, true))}{/if}
          {@render action(m.dates_set(), ondates)}
          {@render action(m.homework_add(), () => forms?.add(key))}
          {#if number === null && one !== upcoming[0]}{@render action(m.meetings_earlier(), () => move(one, -1))}{/if}
          {#if number === null && one !== upcoming.at(-1)}{@render action(m.meetings_later(), () => move(one, 1))}{/if}
        {/if}
      </MoreMenu>
    </td>
  </tr>
{/snippet}

<div class="card">
  <table class="plain-table breaks" aria-labelledby={id}>
    <thead class="small muted">
      <tr>
        <th scope="col" class="number">{m.meetings_number()}</th>
        <th scope="col">{m.meetings_topic()}</th>
        {#each columns as sections, i (i)}
          <th scope="col"><bdi>{headingOf(sections)}</bdi></th>
        {/each}
        <th scope="col">{m.meetings_understanding()}</th>
        <th scope="col">{m.homework_heading()}</th>
        <td></td>
      </tr>
    </thead>
    <tbody>
      {#each view.meetings as one, i (one.key)}{@render row(one, i + 1)}{/each}
      {#if others.length > 0}
        <tr>
          <td class="number"></td>
          <th class="topic muted" scope="row" colspan={columns.length + 2}>{m.homework_other()}</th>
          <td class="homework" colspan="2">
            <div class="stack-2">
              <HomeworkCell homework={others} book={wholeBook} {mayEdit} onopen={openHomework} />
            </div>
          </td>
        </tr>
      {/if}
    </tbody>
  </table>
</div>
{#if strays > 0}<p class="small muted">{m.meetings_no_section({ count: strays })}</p>{/if}
<HomeworkForms bind:this={forms} {model} {view} onassigned={(assignment: number) => (shownNumber = assignment)} />
{#if shown !== undefined}
  <AssignmentDialog
    {model}
    {view}
    assignment={shown}
    onresults={() => onresults(shown.assignment)}
    onclose={() => (shownNumber = null)}
  >
    {#if 'lesson' in shown && shown.attempts > 0}<AttemptsDownload {model} {view} assignment={shown} />{/if}
  </AssignmentDialog>
{/if}
{#if starting !== null}
  {const { meeting, section, from } = $derived(starting)}
  <StartDialog
    {model}
    {view}
    {meeting}
    {section}
    onstart={(chosen: Section | null) => void start(meeting, chosen, from)}
    onclose={() => (starting = null)}
  />
{/if}

<style>
  th,
  td {
    padding: var(--s-3);
    border: 0;
  }
  thead th {
    font-weight: 600;
    overflow-wrap: normal;
  }
  tbody tr {
    border-top: 1px solid var(--edge);
  }
  .number {
    white-space: nowrap;
  }
  .number > * {
    display: block;
  }
  .sitting {
    gap: 0 var(--s-2);
    padding-block: 2px;
  }
  .sitting:has(> .label:only-child) {
    display: none;
  }
  .shared {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
  }
  .more {
    padding-inline-start: 0;
  }
  .more :global(.square) {
    border-color: transparent;
  }
  .more :global(.floating) {
    width: min(19rem, 80vw);
    gap: 0;
  }
  .more :global(.floating .button) {
    justify-content: start;
    text-align: start;
  }
  @media (min-width: 62rem) {
    .number,
    .more {
      width: 1%;
    }
    .topic,
    .homework {
      width: 24%;
    }
    .result {
      width: 17%;
    }
    .attendance {
      min-width: 8rem;
    }
    .sitting:not(.shared) .label,
    div > .cell-label {
      display: none;
    }
  }
  /* Each row becomes a card, and its cells carry their own labels. */
  @media not all and (min-width: 62rem) {
    table,
    tbody {
      display: block;
    }
    thead {
      display: none;
    }
    tbody tr {
      display: flex;
      position: relative;
      flex-wrap: wrap;
      gap: 0 var(--s-3);
      padding: var(--s-3);
    }
    tbody tr:first-child {
      border-top: 0;
    }
    th,
    td {
      padding: 0;
    }
    .number {
      display: flex;
      align-items: baseline;
      gap: var(--s-2);
    }
    .topic,
    .result,
    .homework {
      flex-basis: 100%;
    }
    .topic {
      padding-inline-end: var(--s-7);
    }
    .attendance {
      flex: 1 1 8rem;
    }
    .sitting:not(.shared) .label {
      flex-basis: 100%;
    }
    .sitting,
    .result > div,
    .homework > div {
      margin-top: var(--s-2);
    }
    .cell-label {
      margin-bottom: calc(-1 * var(--s-3));
    }
    .more {
      position: absolute;
      inset: var(--s-3) var(--s-3) auto auto;
    }
  }
</style>
