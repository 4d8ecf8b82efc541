<script lang="ts">
  import { homeworkColumnId, meetingColumnId } from '#shared/class/base/columns.ts';
  import { isOpenForAnySection } from '#shared/class/homework/deadlines.ts';
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import type { AssignmentView, DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { dayWords } from '#client/ui/words/dates.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import type { AttendanceCount } from '#client/class/marks/results/results.ts';
  import { homeworkAfter, homeworkProgressOf } from '#client/class/meetings/term.ts';

  /** How many students haven't done the current homework, and how many missed the last meeting. Each leads to those students. */
  interface Props {
    view: DashboardView;
    book: Gradebook;
    attendance: ReadonlyMap<number, AttendanceCount>;
    address: DashboardAddress;
  }
  let { view, book, attendance, address }: Props = $props();

  interface FollowUp {
    readonly count: number;
    readonly words: string;
    /** The filter of the Students tab that lists them. */
    readonly filter: string;
  }

  /** Only the latest are listed. The term's table has them all. */
  const MAX_HOMEWORK = 3;

  const last = $derived.by(() => {
    const meeting = Math.max(...attendance.keys());
    const came = attendance.get(meeting);
    return came && { meeting, count: came.all - came.count };
  });
  const followUps = $derived.by((): readonly FollowUp[] => {
    const recent = last ? homeworkAfter(view, last.meeting) : [];
    const current = view.assignments.filter((one) => isOpenForAnySection(one, Date.now()) || recent.includes(one));
    // Practice usually doesn't count, and is no cause for a reminder while there is other homework.
    const leftOut = book.columns.filter((column) => column.leftOut).map(({ id }) => id);
    const counted = current.filter(({ assignment }) => !leftOut.includes(homeworkColumnId(assignment)));
    const homework = (counted.length > 0 ? counted : current).flatMap(unfinishedIn).slice(-MAX_HOMEWORK);
    if (last === undefined || last.count === 0) return homework;
    return [...homework, { count: last.count, words: m.follow_absent(last), filter: meetingColumnId(last.meeting) }];
  });

  function unfinishedIn(one: AssignmentView): readonly FollowUp[] {
    const progress = homeworkProgressOf(book, one);
    if (progress === null || progress.count === progress.all) return [];
    const count = progress.all - progress.count;
    return [{ count, words: unfinishedWords(one, count), filter: homeworkColumnId(one.assignment) }];
  }

  function unfinishedWords(one: AssignmentView, count: number): string {
    const { assignment: number, until } = one;
    if (!isOpenForAnySection(one, Date.now())) return m.follow_homework_closed({ number });
    if (until === null || until < Date.now()) return m.follow_homework({ count, number });
    return m.follow_homework_due({ count, number, day: dayWords(until) });
  }
</script>

{#if followUps.length > 0}
  <ul aria-label={m.follow_heading()}>
    {#each followUps as { count, words, filter } (filter)}
      <li>
        <button class="card bare-button row-2" onclick={() => address.showStudents({ filter })}>
          <b class="heading-5">{count}</b>
          <span>{words}</span>
          <Icon name="forward" />
        </button>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-3);
  }
  li {
    display: flex;
    flex: 1 1 auto;
  }
  button {
    flex: 1;
    min-height: 3rem;
    padding: var(--s-2) var(--s-3) var(--s-2) var(--s-4);
    background: var(--raised);
    text-align: start;
  }
  b {
    color: var(--away);
  }
  span {
    flex: 1;
  }
  button:hover span {
    text-decoration: underline;
  }
</style>
