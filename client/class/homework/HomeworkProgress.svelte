<script lang="ts">
  import { homeworkColumnId } from '#shared/class/base/columns.ts';
  import { isOpenForAnySection } from '#shared/class/homework/deadlines.ts';
  import type { AssignmentView } from '#shared/wire/class-view.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import { LiveQuery } from '../base/fetched.svelte.ts';
  import { deadlineWords } from '../../ui/words/dates.ts';
  import { homeworkTitle } from '../../ui/words/homework.ts';
  import { homeworkProgressOf } from '../meetings/term.ts';
  import type { DashboardProps } from '../base/class-model.svelte.ts';

  let { model, view, assigned }: DashboardProps & { assigned: readonly AssignmentView[] } = $props();

  const fetched = new LiveQuery(
    () => model.request('gradebook', {}),
    () => JSON.stringify([view.assignments, view.marking, view.records.changes, model.status.state]),
    { pause: () => 5000 },
  );
  const book = $derived(fetched.answer?.gradebook);
</script>

{#each assigned as one (one.assignment)}
  {const progress = $derived(book && homeworkProgressOf(book, one))}
  <p class="line-1-2 breaks">
    <a
      class="text-button bold"
      href={withBase(`/desk/${view.code}?tab=marks&column=${homeworkColumnId(one.assignment)}`)}
    >
      <bdi>{homeworkTitle(one)}</bdi>
    </a>
    <span class="chip soft-good">{progress?.begun ? m.homework_progress(progress) : m.homework_assigned()}</span>
    {#if !isOpenForAnySection(one, Date.now())}
      <span>{m.homework_closed()}</span>
    {:else if one.until !== null}
      <span>{m.assign_until_time({ time: deadlineWords(one.until) })}</span>
    {/if}
  </p>
{/each}
