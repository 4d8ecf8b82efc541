<script lang="ts">
  import { averageOf, weightedTotalOf, type Gradebook, type GradebookRow } from '#shared/class/marks/gradebook.ts';
  import { identifiersOf } from '#shared/class/people/roster/roster.ts';
  import { m } from '#messages';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import type { Attendance } from '#client/class/marks/attendance.ts';
  import { mailLinkTo, type MailDraft } from './mail-link.ts';

  /** The lines under a student's name: who they are, how often they came, and their average with its arithmetic. */
  interface Props {
    book: Gradebook;
    row: GradebookRow;
    meetings: readonly Attendance[];
    draft: MailDraft;
  }
  let { book, row, meetings, draft }: Props = $props();

  const link = $derived(row.email && mailLinkTo([row.email], draft));
  const proof = $derived(row.verified ? m.student_verified() : row.aliases.length > 0 && m.student_unverified());
  const identifiers = $derived([row.section, ...identifiersOf({ ...row, email: null })].filter(Boolean));
  const figures = $derived.by(() => {
    const { sum, weights } = weightedTotalOf(book, row, book.gradeBy);
    const average = averageOf(book, row, book.gradeBy);
    const working = [sum, weights].map((one) => Number(one.toFixed(2))).join(' ÷ ');
    return [
      meetings.length > 0 &&
        m.students_came({ count: meetings.filter(({ came }) => came).length, all: meetings.length }),
      average !== null && m.students_average({ average, working }),
    ].filter(Boolean);
  });
</script>

<div class="small muted breaks">
  <p><bdi>{identifiers.join(' · ')}</bdi></p>
  {#if proof}<p>{proof}</p>{/if}
  {#if !hidden.outcomes}<p>{figures.join(' · ')}</p>{/if}
  {#if link}
    <!-- eslint-disable-next-line no-restricted-syntax -- The link opens a mail program. -->
    <p><a class="text-button bold" href={link}>{m.students_write_to({ address: row.email ?? '' })}</a></p>
  {/if}
</div>

<style>
  a {
    display: inline-flex;
    align-items: center;
    color: var(--ink);
  }
  div {
    margin-top: calc(-1 * var(--s-2));
  }
</style>
