<script lang="ts">
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import type { Sitting } from '#shared/class/base/sections.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { dayWords } from '#client/ui/words/dates.ts';
  import { sittingWords } from '#client/ui/words/gradebook.ts';
  import { heldMeetingTime, meetingTimeOf } from '#client/class/base/dates.ts';
  import { hasHeldMeeting } from '#client/class/people/sections/sections.ts';
  import { sittingsSoFar, sittingStatusOf } from '#client/class/meetings/term.ts';
  import { recordsPresentAt } from '#client/class/marks/attendance.ts';
  import { sittingAttendance, sparesAbsentees } from '#client/class/marks/results/results.ts';

  /** One section at one meeting: who came, or else when it is planned and a way to start it. */
  interface Props {
    view: DashboardView;
    book: Gradebook | null;
    meeting: MeetingSummary;
    sitting: Sitting;
    onstart: (sitting: Sitting) => void;
    onteach: () => void;
  }
  let { view, book, meeting, sitting, onstart, onteach }: Props = $props();

  const standing = $derived(sittingStatusOf(view, sitting));
  const here = $derived(recordsPresentAt(view, sitting.meeting));
  const came = $derived(standing === 'held' && book !== null ? sittingAttendance(book, sitting, here) : null);
  const heldOn = $derived(sittingsSoFar(view).find((one) => hasHeldMeeting([one], sitting))?.began ?? null);
  /** The section's own date. Null for the whole class, whose date is in the row's heading. */
  const day = $derived.by(() => {
    if (sitting.section === null) return null;
    const own = meeting.dates?.find(({ section }) => section === sitting.section);
    return heldOn === null ? (own ? meetingTimeOf(own) : null) : heldMeetingTime(heldOn, meeting.dates);
  });
</script>

{#if standing === 'live'}
  <button class="bare-button text-button tap-line" onclick={onteach}>
    <span class="chip soft-good">{m.meetings_live()}</span>
  </button>
{:else if standing === 'held'}
  <span style:flex-basis="100%">{came === null || came.all === 0 ? m.meetings_held() : m.meetings_came(came)}</span>
{:else if standing !== 'later'}
  <button
    class="button"
    aria-label={m.meetings_start_of({ sitting: sittingWords(sitting) })}
    onclick={({ detail }) => detail > 1 || onstart(sitting)}
  >
    {m.meetings_start()}
  </button>
{/if}
{#if standing === 'skipped'}
  <span class="small muted">{m.meetings_skipped()}</span>
{:else if day !== null}
  <span class="small muted">{dayWords(day)}</span>
{/if}
{#if standing === 'held' && book !== null && sparesAbsentees(book, sitting)}
  <span class="small bold">{m.meetings_spared()}</span>
{/if}
