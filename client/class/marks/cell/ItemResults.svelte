<script lang="ts">
  import type { Gradebook, GradebookRow } from '#shared/class/marks/gradebook.ts';
  import { homeworkColumnId } from '#shared/class/base/columns.ts';
  import { COURSE_ITEMS } from '#shared/learning/course/course.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { itemTitle } from '#client/ui/words/course.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  /** For each item of a homework from the course, how many of these students have passed it, or whether the only one has. */
  interface Props {
    model: Pick<ClassModel, 'request'>;
    /** The results are fetched again with each new gradebook. */
    book: Gradebook;
    rows: readonly GradebookRow[];
    assignment: number;
    items: readonly string[];
  }
  let { model, book, rows, assignment, items }: Props = $props();

  const results = new LiveQuery(
    () => model.request('results', { assignment }),
    () => book,
  );
  const students = $derived(rows.filter(({ unassigned }) => !unassigned?.includes(homeworkColumnId(assignment))));

  function passedWords(id: string): string {
    const passed = results.answer?.worksheets?.flatMap(({ record, solved }) => (solved?.includes(id) ? record : []));
    const count = students.filter(({ record }) => passed?.includes(record)).length;
    if (students.length === 1) return count === 1 ? m.homework_finished() : m.activity_not_done();
    return m.quiz_finished({ count, all: students.length });
  }
</script>

<Fault of={results.refusal} />
{#if results.answer !== null}
  <ul class="readable">
    {#each COURSE_ITEMS.filter(({ id }) => items.includes(id)) as item (item)}
      <li class="spread ruled"><span>{itemTitle(item)}</span><b>{passedWords(item.id)}</b></li>
    {/each}
  </ul>
{/if}
