<script lang="ts">
  import { homeworkColumnId, meetingColumnId } from '#shared/class/base/columns.ts';
  import { isOpenForAnySection } from '#shared/class/homework/deadlines.ts';
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import type { ClassNeed } from '#shared/class/marks/standings/class-needs.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import type { AssignmentView, DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { dayWords } from '#client/ui/words/dates.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import { meetingAttendance } from '#client/class/marks/results/results.ts';
  import AssignPractice from '#client/class/marks/standings/AssignPractice.svelte';
  import NeedList from '#client/class/marks/standings/NeedList.svelte';
  import OpenWithNeeds from '#client/class/marks/standings/OpenWithNeeds.svelte';
  import { homeworkAfter, homeworkProgressOf, latestMeeting } from '#client/class/meetings/term.ts';

  /** What to do before the next meeting: what to reteach, and who has fallen behind with homework or attendance. */
  interface Props extends DashboardProps {
    address: DashboardAddress;
    /** Null until they have arrived. */
    book: Gradebook | null;
    needs: readonly ClassNeed[] | null;
    /** The class as it would be at the next meeting. Null if that is on, or isn't planned. */
    atNext: DashboardView | null;
  }
  let { model, view, address, book, needs, atNext }: Props = $props();

  const uid = $props.id();
  /** Only the latest are listed. The term's table has them all. */
  const MAX_HOMEWORK = 3;

  const latest = $derived(latestMeeting(view));
  /** The latest meeting that some of the reader's students have had to its end, with how many of them missed it. */
  const last = $derived.by(() => {
    const held = [latest, latest - 1].flatMap((meeting) => {
      const came = book && meetingAttendance(view, book, meeting);
      return came ? { meeting, count: came.all - came.count } : [];
    });
    return held[0];
  });
  const homework = $derived.by(() => {
    const recent = homeworkAfter(view, last?.meeting ?? null);
    const current = view.assignments.filter((one) => isOpenForAnySection(one, Date.now()) || recent.includes(one));
    return current.flatMap(unfinishedIn).slice(-MAX_HOMEWORK);
  });
  const chases = $derived([
    ...homework,
    ...(last && last.count > 0 ? [{ words: m.todo_absent(last), filter: meetingColumnId(last.meeting) }] : []),
  ]);
  const shownNeeds = $derived(hidden.outcomes ? [] : (needs ?? []));

  function unfinishedIn(one: AssignmentView): readonly { words: string; filter: string }[] {
    const progress = book && homeworkProgressOf(book, one);
    if (!progress || progress.count === progress.all) return [];
    const { assignment: number, until } = one;
    const facts = { count: progress.all - progress.count, number };
    const filter = homeworkColumnId(number);
    if (!isOpenForAnySection(one, Date.now())) return [{ words: m.todo_homework_closed(facts), filter }];
    const isDue = until !== null && until > Date.now();
    return [
      { words: isDue ? m.todo_homework_due({ ...facts, day: dayWords(until) }) : m.todo_homework(facts), filter },
    ];
  }
</script>

<section class="card pad-4 stack-2 one-column" aria-labelledby={uid}>
  <h2 class="heading-4" id={uid}>{shownNeeds.length > 0 ? m.todo_heading_reteach() : m.todo_heading()}</h2>
  {#if shownNeeds.length > 0}
    <NeedList needs={shownNeeds} onstudents={(filter: Concept) => address.showStudents({ filter })} />
    <div class="actions line-2">
      <AssignPractice {model} {view} />
      {#if atNext !== null}<OpenWithNeeds {model} view={atNext} needs={shownNeeds} />{/if}
    </div>
  {/if}
  {#if chases.length > 0}
    <ul>
      {#each chases as { words, filter } (filter)}
        <li>
          <button class="bare-button" onclick={() => address.showStudents({ filter })}>
            <span>{words}</span> <u class="bold">{m.todo_who()}</u>
          </button>
        </li>
      {/each}
    </ul>
  {:else if latest === 0 && shownNeeds.length === 0}
    <p class="muted">{m.todo_empty()}</p>
  {:else if shownNeeds.length === 0 && book !== null && needs !== null}
    <p class="muted">{hidden.outcomes ? m.todo_nobody() : m.todo_nothing()}</p>
  {/if}
</section>

<style>
  section {
    align-content: start;
  }
  .actions {
    padding-block: var(--s-1);
  }
  .actions :global(.button) {
    padding-inline: var(--s-3);
  }
  ul {
    margin-bottom: calc(-1 * var(--s-2));
  }
  li button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-3);
    width: 100%;
    min-height: var(--touch);
    padding: var(--s-1) 0;
    border-top: 1px solid var(--edge);
    text-align: start;
  }
  u {
    flex: none;
    text-decoration-color: var(--line);
    text-underline-offset: 3px;
  }
  li button:hover u {
    text-decoration-color: currentColor;
  }
</style>
