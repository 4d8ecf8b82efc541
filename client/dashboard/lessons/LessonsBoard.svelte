<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { watchRecords } from '../students/records.svelte.ts';
  import { byAlias } from '../gradebook/students.ts';
  import AssignForm from './AssignForm.svelte';
  import AssignmentCard from './AssignmentCard.svelte';
  import ClassLessons from './ClassLessons.svelte';
  import Fold from '../../parts/Fold.svelte';
  import StoredSheets from './StoredSheets.svelte';

  /** Assignments: lessons that students play outside the class's rounds. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  /** Only the attempts at lessons are listed by name. */
  const records = watchRecords(
    untrack(() => model),
    () => view.assignments.some((one) => 'lesson' in one && one.attempts > 0),
  );
  const students = $derived(byAlias(records.all ?? []));

  let heading = $state<HTMLElement>();
  let said = $state.raw<() => string>(() => '');

  async function drop(assignment: number, title: string): Promise<void> {
    if ((await model.teach({ type: 'drop-assignment', assignment })) !== null) return;
    said = () => m.assign_dropped({ title });
    await tick();
    // The button that was pressed is gone.
    heading?.focus();
  }
</script>

<section class="stack-3" aria-labelledby="assign-heading">
  <h2 class="heading-5" id="assign-heading" tabindex="-1" bind:this={heading}>{m.assign_heading()}</h2>
  <p class="readable muted">{m.assign_words()}</p>
  <AssignForm {model} {view} />
  <Fold heading={m.desk_lesson_own()}><ClassLessons {model} {view} /></Fold>
  <p class="no-gap" role="status">{said()}</p>
  {#each view.assignments.toReversed() as assignment (assignment.assignment)}
    <AssignmentCard
      {model}
      {view}
      {assignment}
      {students}
      ondrop={(title: string) => void drop(assignment.assignment, title)}
    />
  {/each}
  {#if view.sheets.count > 0}<StoredSheets {model} count={view.sheets.count} />{/if}
</section>
