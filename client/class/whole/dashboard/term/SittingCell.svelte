<script lang="ts">
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import type { Section } from '#shared/class/base/sections.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { dayWords } from '#client/ui/words/dates.ts';
  import { sittingWords } from '#client/ui/words/gradebook.ts';
  import { meetingTimeOf } from '#client/class/base/dates.ts';
  import { sittingStatusOf } from '#client/class/meetings/term.ts';
  import { recordsPresentAt } from '#client/class/marks/attendance.ts';
  import { sittingAttendance, sparesAbsentees } from '#client/class/marks/results/results.ts';

  /** One section at one meeting: how many came, or else when it is planned and a way to start it. */
  interface Props {
    view: DashboardView;
    book: Gradebook | null;
    summary: MeetingSummary;
    meeting: number;
    section: Section;
    onstart: () => void;
  }
  let { view, book, summary, meeting, section, onstart }: Props = $props();

  const sitting = $derived({ meeting, section });
  const status = $derived(sittingStatusOf(view, sitting));
  const came = $derived(
    book && status === 'held' ? sittingAttendance(book, sitting, recordsPresentAt(view, meeting)) : null,
  );
  const planned = $derived(summary.dates?.find((date) => date.section === section));
</script>

{#if status !== 'later' || planned}
  <li class="small muted">
    <bdi>{section}</bdi>
    {#if status === 'live'}
      <b>{m.meetings_live()}</b>
    {:else if status === 'held'}
      {came === null || came.all === 0 ? m.meetings_held() : m.meetings_count(came)}
      {#if book !== null && sparesAbsentees(book, sitting)}· <b>{m.meetings_spared()}</b>{/if}
    {:else}
      {#if status === 'skipped'}{m.meetings_skipped()}{:else if planned}{dayWords(meetingTimeOf(planned))}{/if}
      {#if status !== 'later'}
        <button
          class="bare-button text-button bold"
          aria-label={m.meetings_start_of({ sitting: sittingWords(sitting) })}
          onclick={({ detail }) => detail > 1 || onstart()}
        >
          {m.meetings_start()}
        </button>
      {/if}
    {/if}
  </li>
{/if}
