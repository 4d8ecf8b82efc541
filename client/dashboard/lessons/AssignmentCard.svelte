<script lang="ts">
  import { isTaking } from '../../../shared/class/assignments.ts';
  import type { AssignmentView, DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import SureButton from '../../parts/SureButton.svelte';
  import { deadlineWords } from '../../words/dates.ts';
  import { homeworkTitle, homeworkWords } from '../../words/homework.ts';
  import DeadlineField from '../DeadlineField.svelte';
  import AssignmentLink from './AssignmentLink.svelte';
  import AttemptsExport from './AttemptsExport.svelte';

  /** One assignment: its link, its deadline and its controls. Its results are a column of the gradebook. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    assignment: AssignmentView;
    /** Milliseconds since 1970. */
    now: number;
    open: boolean;
    onresults: () => void;
    ondrop: () => void;
  }
  let { model, view, assignment, now, open, onresults, ondrop }: Props = $props();

  let deadline = $state<DeadlineField>();

  const { assignment: number, until, records, attempts, scored } = $derived(assignment);
  const title = $derived(m.assign_about({ what: m.term_homework({ number }), title: homeworkTitle(assignment) }));
  const isOver = $derived(until !== null && until <= now);
  const taking = $derived(isTaking(assignment, now));
  const summary = $derived([
    taking ? m.assign_open() : m.assign_closed(),
    ...(until === null ? [] : [m.assign_until_time({ time: deadlineWords(until) })]),
    ...(records === undefined ? [] : [m.assign_for({ count: records.length })]),
    'task' in assignment
      ? m.assign_sheet_counts({ people: attempts, done: scored })
      : m.assign_counts({ attempts, over: scored }),
  ]);

  function set(isOpen: boolean, due: number | null | 'invalid' = until): void {
    if (due !== 'invalid') void model.teach({ type: 'set-assignment', assignment: number, open: isOpen, until: due });
  }
</script>

<article class="stack-1 breaks" aria-label={title}>
  <Fold heading={title} beside={summary.join(' · ')} {open}>
    <div class="stack-3">
      {#if assignment.title !== null}<p class="muted">{homeworkWords(assignment)}</p>{/if}
      <AssignmentLink {view} {assignment} />
      <form
        class="line-2"
        novalidate
        onsubmit={(event) => (event.preventDefault(), set(assignment.open, deadline?.read()))}
      >
        <DeadlineField bind:this={deadline} initial={until} />
        <button class="button">{m.assign_until_save()}</button>
        <button class="button" aria-disabled={until === null} onclick={() => deadline?.clear()}>
          {m.assign_until_remove()}
        </button>
      </form>
      <div class="line-2">
        <button class="button" onclick={onresults}>{m.assign_results()}</button>
        <button class="button" onclick={() => set(!taking, isOver ? null : until)}>
          {taking ? m.assign_close() : isOver ? m.assign_reopen_unlimited() : m.assign_reopen()}
        </button>
        <SureButton sure={m.assign_drop_sure()} onsure={ondrop}>{m.assign_drop()}</SureButton>
      </div>
      {#if 'lesson' in assignment && attempts > 0}<AttemptsExport {model} {assignment} />{/if}
    </div>
  </Fold>
</article>
