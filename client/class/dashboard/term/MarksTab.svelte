<script lang="ts">
  import { untrack } from 'svelte';
  import type { Scope } from '../../../../shared/class/model/evidence.ts';
  import { homeworkColumn } from '../../../../shared/class/marks/gradebook.ts';
  import type { AssignmentView, DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import StoredSheets from '../../../compat/dashboard/StoredSheets.svelte';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Fold from '../../../ui/parts/Fold.svelte';
  import { homeworkTitle } from '../../../ui/words/homework.ts';
  import Gradebook from '../gradebook/Gradebook.svelte';
  import AssignDialog from '../../homework/AssignDialog.svelte';
  import DraftList from '../../homework/DraftList.svelte';
  import AssignmentCard from '../gradebook/AssignmentCard.svelte';
  import ClassLessons from '../../lessons/ClassLessons.svelte';
  import Diagnosis from '../../results/Diagnosis.svelte';

  interface Props {
    model: ClassModel;
    view: DeskView;
    /** The id of the gradebook's open column. */
    column?: string | null;
  }
  let { model, view, column = $bindable(null) }: Props = $props();

  const uid = $props.id();
  /** Later assignments unfold as they appear, to show their links. */
  const lastKnown = untrack(() => view.assignments.at(-1)?.assignment ?? 0);

  let heading = $state<HTMLElement>();
  let isAssigning = $state(false);
  let said = $state.raw<() => string>(() => '');

  /** No view arrives when a deadline passes. */
  let now = $state(Date.now());
  $effect(() => {
    const timer = setInterval(() => (now = Date.now()), 10_000);
    return () => clearInterval(timer);
  });

  function closeDialog(isAssigned: boolean): void {
    isAssigning = false;
    if (!isAssigned) return;
    said = m.quiz_assigned;
    heading?.focus();
  }

  async function drop(one: AssignmentView): Promise<void> {
    const refusal = await model.teach({ type: 'drop-assignment', assignment: one.assignment });
    if (refusal === null) said = () => m.assign_dropped({ title: homeworkTitle(one) });
  }
</script>

<Gradebook bind:openedId={column} {model} {view} onassign={() => (isAssigning = true)}>
  {#snippet diagnosis(scope: Scope)}<Diagnosis {model} {view} {scope} />{/snippet}
</Gradebook>
{#if isAssigning}<AssignDialog {model} {view} onclose={closeDialog} />{/if}
<section class="stack-2" aria-labelledby={uid}>
  <h2 class="heading-5 no-outline" id={uid} tabindex="-1" bind:this={heading}>{m.homework_heading()}</h2>
  <p class="no-gap" role="status">{said()}</p>
  {#each view.assignments.toReversed() as assignment (assignment.assignment)}
    <AssignmentCard
      {model}
      {view}
      {assignment}
      {now}
      open={assignment.assignment > lastKnown}
      onresults={() => (column = homeworkColumn(assignment.assignment))}
      ondrop={() => void drop(assignment)}
    />
  {:else}
    <p class="readable muted">{m.assign_words()}</p>
  {/each}
  <DraftList {model} {view} onassigned={() => closeDialog(true)} />
</section>
{#if model.may('co-instructor')}<Fold level={2} heading={m.desk_lesson_own()} beside={String(view.lessons.length)}>
    <ClassLessons {model} {view} />
  </Fold>
  <StoredSheets {model} {view} />{/if}
