<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { meetingColumnId } from '#shared/class/base/columns.ts';
  import type { Section } from '#shared/class/base/sections.ts';
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { GameResultsView } from '#shared/wire/recap-view.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { dayWords } from '#client/ui/words/dates.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { classProtocols } from '#client/class/base/class-protocols.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import { heldMeetingTime } from '#client/class/base/dates.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import { columnOf } from '#client/class/marks/attendance.ts';
  import { sparesAbsentees, ticketSpread, type AttendanceCount } from '#client/class/marks/results/results.ts';
  import SpreadChart from '#client/class/marks/SpreadChart.svelte';
  import { meetingTitle } from '#client/class/meetings/meeting-list.ts';
  import { meetingSections, plannedDay, sittingsSoFar, sittingStatusOf } from '#client/class/meetings/term.ts';
  import { storedEdits } from '#client/class/meetings/unsaved-agenda.ts';
  import GameTally from './GameTally.svelte';
  import MeetingMenu from './MeetingMenu.svelte';
  import SittingCell from './SittingCell.svelte';

  /** A meeting in the term's table. Each figure leads to the work behind it. */
  interface Props extends DashboardProps {
    address: DashboardAddress;
    /** The id of the button that opens the meeting. */
    id: string;
    summary: MeetingSummary;
    meeting: number;
    book: Gradebook | null;
    came: AttendanceCount | undefined;
    games: number;
    results: GameResultsView['meetings'][number] | undefined;
    /** `planned`: the meeting's time, if it is still to come. */
    homework: Snippet<[hasBegun: boolean, planned: number | null]>;
    onstart: (section?: Section) => void;
    ondates: () => void;
    onhomework: () => void;
  }
  let { model, view, address, id, summary, meeting, book, came, games, results, homework, onstart, ...menu }: Props =
    $props();

  const FEW_SECTIONS = 2;

  const protocols = classProtocols();
  const { key, topic, began, dates } = $derived(summary);
  const subject = $derived(protocolIn(protocols, summary).cast.title());
  const title = $derived(meetingTitle(view, { ...summary, topic: topic ?? subject }));
  const sections = $derived(meetingSections(view).flatMap((section) => section ?? []));
  const hasBegun = $derived(sittingsSoFar(view).some((one) => one.held && one.meeting === meeting));
  const isLive = $derived(sections.length === 0 && sittingStatusOf(view, { meeting, section: null }) === 'live');
  const day = $derived(began === null ? plannedDay(summary, null) : heldMeetingTime(began, dates));
  const ticket = $derived(book && !hidden.outcomes ? ticketSpread(book, { meeting, section: null }) : null);
  /** Once more than a few sections have all met, their total is enough. The meeting's page has each. */
  const listed = $derived(sections.length > FEW_SECTIONS && sections.every(isSettled) ? [] : sections);
  /** A meeting that is still to come has no figures, so its title and date can share one line. */
  const titleColumns = $derived(hasBegun || sections.length > 0 ? 1 : 3);
  const facts = $derived([
    day !== null && dayWords(day),
    // The topic may name the protocol more exactly, as "Multi-Paxos" does.
    topic?.includes(subject) === false && subject,
    storedEdits(view.code, key).value !== null && m.meetings_unsaved(),
  ]);

  function isSettled(section: Section): boolean {
    return (
      sittingStatusOf(view, { meeting, section }) === 'held' && !(book && sparesAbsentees(book, { meeting, section }))
    );
  }

  function showAttendance(): void {
    if (came && came.count < came.all) address.showStudents({ filter: meetingColumnId(meeting) });
    else void address.openMeeting(key, true);
  }

  function showMarks(): void {
    address.column = book?.columns[columnOf(book, meeting)]?.id ?? null;
  }

  async function takeFocus(): Promise<void> {
    await tick();
    document.getElementById(id)?.focus();
  }
</script>

<tr class={{ hasBegun }}>
  <th class="meeting" scope="row" colspan={titleColumns}>
    <span class="number heading-3 quiet" aria-hidden="true">{meeting}</span>
    <button
      class="bare-button text-button heading-3-tight"
      {id}
      aria-label={title}
      onclick={() => address.openMeeting(key)}
    >
      <bdi>{topic ?? subject}</bdi>
    </button>
    <span class="facts small muted">{facts.filter(Boolean).join(' · ')}</span>
  </th>
  <td class="came" colspan={hasBegun ? 1 : 4 - titleColumns}>
    {#if isLive}
      <span class="chip soft-good">{m.meetings_live()}</span>
    {:else if came}
      <button class="bare-button text-button" onclick={showAttendance}>{m.meetings_came(came)}</button>
    {/if}
    {#if listed.length > 0}
      <ul class="wrap-0-3">
        {#each listed as section (section)}
          <SittingCell {view} {book} {summary} {meeting} {section} onstart={() => onstart(section)} />
        {/each}
      </ul>
    {/if}
  </td>
  {#if hasBegun}
    <td class="games">
      {#if games > 0}
        <button class="figure bare-button" onclick={() => address.openMeeting(key)}>
          {#if results && Object.values(results).some(Boolean) && !hidden.outcomes}
            <GameTally counts={results} />
          {:else}
            {m.meetings_games({ count: games })}
          {/if}
        </button>
      {/if}
    </td>
    <td class="ticket">
      {#if ticket !== null}
        <button class="figure bare-button" onclick={showMarks}>
          <span class="label small muted">{m.plan_ticket()}</span>
          <!-- The attendance beside it says how many were absent. -->
          <SpreadChart spread={{ ...ticket, missing: 0 }} />
        </button>
      {/if}
    </td>
  {/if}
  <td class="homework">{@render homework(hasBegun, hasBegun ? null : day)}</td>
  <td class="more">
    <div class="row-2">
      {#if games > 0 && !isLive}
        <button
          class="replay button"
          aria-label={m.assign_about({ what: m.meetings_replay(), title })}
          onclick={() => address.openMeeting(key)}
        >
          <Icon name="play" /><span>{m.meetings_replay()}</span>
        </button>
      {/if}
      <MeetingMenu
        {model}
        {view}
        {summary}
        {meeting}
        {hasBegun}
        {...menu}
        onopen={() => void address.openMeeting(key, true)}
        onstart={() => onstart()}
        onmoved={() => void takeFocus()}
      />
    </div>
  </td>
</tr>

<style>
  .meeting {
    padding-inline-start: 1.75rem;
  }
  .number {
    float: left;
    width: 1.75rem;
    margin-inline-start: -1.75rem;
    line-height: 1.5rem;
  }
  .meeting button:not(:hover) {
    text-decoration: none;
  }
  .meeting button {
    margin-inline-end: var(--s-1);
    vertical-align: top;
  }
  .facts {
    display: inline-block;
    line-height: 1.5rem;
  }
  .hasBegun .facts {
    display: block;
    margin: 0;
    line-height: inherit;
  }
  .figure {
    display: block;
    width: 100%;
    padding: 0;
    border-radius: 4px;
    text-align: start;
  }
  .figure:hover {
    background: var(--paper);
    box-shadow: 0 0 0 var(--s-1) var(--paper);
  }
  .ticket .figure {
    max-width: 10.5rem;
  }
  .more > div {
    justify-content: end;
    gap: var(--s-1);
  }
  .replay {
    gap: var(--s-1);
    padding-inline: var(--s-2) var(--s-3);
    white-space: nowrap;
  }
  /* On wide screens, the table's heading replaces the label. */
  @media (min-width: 62rem) {
    .label {
      display: none;
    }
  }
  /* The row becomes a card. */
  @media not all and (min-width: 62rem) {
    .meeting {
      flex: 1 1 calc(100% - 6rem);
      order: -2;
    }
    .more {
      order: -1;
    }
    .replay {
      width: var(--touch);
      padding: 0;
    }
    .replay span {
      display: none;
    }
    td:not(.more) {
      flex: 1 1 100%;
      padding-inline-start: 1.75rem;
    }
    td:not(.more) > :global(*:first-child) {
      margin-top: var(--s-2);
    }
    .hasBegun td:not(.more) {
      flex-basis: max(45%, 17rem);
    }
    .ticket .figure {
      max-width: 14rem;
    }
  }
</style>
