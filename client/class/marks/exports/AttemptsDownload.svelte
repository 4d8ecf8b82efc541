<script lang="ts">
  import { homeworkColumnId } from '#shared/class/base/columns.ts';
  import type { GradebookColumn } from '#shared/class/marks/gradebook.ts';
  import type { LessonAssignmentView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import CsvButton from '../../base/parts/CsvButton.svelte';
  import SectionFilter from '../../people/sections/SectionFilter.svelte';
  import { sectionFileSuffix, inSection } from '../../people/sections/sections.ts';
  import { indexByAlias } from '../../people/students.ts';
  import { withStudents } from '../best-attempts.ts';
  import UnclearDialog from '../whose-work/UnclearDialog.svelte';
  import { attemptsCsv } from './attempts-csv.ts';

  let { model, view, assignment }: DashboardProps & { assignment: LessonAssignmentView } = $props();

  let section = $state<string | null>(null);
  let isNameless = $state(false);
  let isStopped = $state(false);
  let button = $state<CsvButton>();

  const includes = ({ id }: GradebookColumn): boolean => id === homeworkColumnId(assignment.assignment);

  async function attemptsText() {
    const results = await withRetry(() => model.request('results', { assignment: assignment.assignment }));
    if (!results.ok) return results;
    const reply = await withRetry(() => model.request('gradebook', {}));
    if (!reply.ok) return reply;
    const { columns, rows } = reply.gradebook;
    isStopped = columns.some((column) => column.unclear && includes(column));
    if (isStopped) return null;
    const students = indexByAlias(inSection(rows, section));
    const kept = results.attempts.filter(({ person }) => section === null || students.has(person));
    return attemptsCsv(assignment, withStudents(kept, students), !isNameless);
  }
</script>

<div class="line-2">
  <SectionFilter {view} bind:section />
  <CsvButton
    bind:this={button}
    stem="assignment-{assignment.assignment}{sectionFileSuffix(section)}"
    label={m.assign_csv()}
    text={attemptsText}
  />
  <TickBox label={m.assign_nameless()} bind:checked={isNameless} />
</div>
{#if isStopped}
  <UnclearDialog
    {model}
    {view}
    stop={{ kind: 'export', includes, resume: () => void button?.save() }}
    onclose={() => (isStopped = false)}
  />
{/if}
