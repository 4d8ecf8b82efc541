<script lang="ts">
  import type { LessonAssignmentView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { withRetry } from '../../net/retry-when-busy.ts';
  import { withStudents } from '../gradebook/best-attempts.ts';
  import CsvButton from '../gradebook/CsvButton.svelte';
  import { byAlias } from '../gradebook/students.ts';
  import { attemptsCsv } from './attempts-csv.ts';

  let { model, assignment }: { model: ClassModel; assignment: LessonAssignmentView } = $props();

  let isNameless = $state(false);

  async function text() {
    const results = await withRetry(() => model.request('results', { assignment: assignment.assignment }));
    if (!results.ok) return results;
    const reply = await withRetry(() => model.request('records', {}));
    return reply.ok
      ? attemptsCsv(assignment, withStudents(results.attempts, byAlias(reply.records)), !isNameless)
      : reply;
  }
</script>

<div class="line-2">
  <CsvButton name="assignment-{assignment.assignment}.csv" label={m.assign_csv()} {text} />
  <label class="option">
    <input class="tick-box" type="checkbox" bind:checked={isNameless} />{m.assign_nameless()}
  </label>
</div>
