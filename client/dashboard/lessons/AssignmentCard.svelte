<script lang="ts">
  import type { AssignmentView, DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { deadlineWords } from '../../words/dates.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { FILE_TYPES, saveFile } from '../../browser/save-file.ts';
  import { homeworkTitle, homeworkWords } from '../../words/homework.ts';
  import { refusalWords } from '../../words/refusals.ts';
  import Icon from '../../parts/Icon.svelte';
  import SureButton from '../../parts/SureButton.svelte';
  import { toPractise } from '../../lessons/recommendation.ts';
  import Said from '../../lessons/Said.svelte';
  import Fold from '../../parts/Fold.svelte';
  import { Fetched } from '../fetched.svelte.ts';
  import Gradebook from '../gradebook/Gradebook.svelte';
  import type { Students } from '../gradebook/students.ts';
  import { attemptsCsv } from './attempts-csv.ts';
  import AssignmentLink from './AssignmentLink.svelte';
  import DeadlineDialog from './DeadlineDialog.svelte';
  import AttemptTable from './AttemptTable.svelte';
  import { mistakesIn, ownerOf, peopleDone, withStudents } from '../gradebook/best-attempts.ts';

  interface Props {
    model: ClassModel;
    view: DeskView;
    assignment: AssignmentView;
    students: Students;
    /** Receives the assignment's title. */
    ondrop: (title: string) => void;
  }
  let { model, view, assignment, students, ondrop }: Props = $props();

  const uid = $props.id();

  /** The assignment's view changes whenever an attempt is begun, scored or deleted. */
  const results = new Fetched(
    () => model.request('results', { assignment: assignment.assignment }),
    () => ('lesson' in assignment ? JSON.stringify(assignment) : null),
  );
  const attempts = $derived(withStudents(results.answer?.attempts ?? [], students));
  let nameless = $state(false);
  let editing = $state(false);

  const title = $derived(homeworkTitle(assignment));
  const number = $derived(assignment.assignment);
  const about = $derived((what: string): string => m.assign_about({ what, title }));
  const people = $derived(new Set(attempts.map(ownerOf)).size);
  const done = $derived(peopleDone(attempts));
  const practise = $derived('lesson' in assignment ? toPractise(mistakesIn(assignment.lesson, attempts)) : null);
  /** The page uses its own clock to detect that the deadline has passed. */
  let now = $state(Date.now());
  const over = $derived(assignment.until !== null && assignment.until <= now);
  const edit = $derived(assignment.until === null ? m.assign_until_set() : m.assign_until_change());
  const taking = $derived(assignment.open && !over);

  $effect(() => {
    const timer = setInterval(() => (now = Date.now()), 10_000);
    return () => clearInterval(timer);
  });
</script>

<article class="card stack-3 pad-4" aria-labelledby="{uid}-title">
  <header class="stack-3 wrap-2-4">
    <div>
      <h3 class="heading-4 breaks" id="{uid}-title">{title}</h3>
      <p class="line-2">
        {#if assignment.title !== null}<span class="line-2"><Icon name="slip" />{homeworkWords(assignment)}</span>{/if}
        <span class="chip" class:soft-good={taking}>
          <Icon name={taking ? 'play' : 'close'} />{taking ? m.assign_open() : m.assign_closed()}
        </span>
        {#if assignment.until !== null}<span class="quiet">
            {m.assign_until_time({ time: deadlineWords(assignment.until) })}
          </span>{/if}
      </p>
    </div>
    <p class="line-2">
      {#if taking}
        <button
          class="button"
          aria-label={about(m.assign_close())}
          onclick={() =>
            void model.teach({ type: 'set-assignment', assignment: number, open: false, until: assignment.until })}
        >
          {m.assign_close()}
        </button>
      {:else}
        {@const reopen = over ? m.assign_reopen_unlimited() : m.assign_reopen()}
        <button
          class="button"
          aria-label={about(reopen)}
          onclick={() =>
            void model.teach({
              type: 'set-assignment',
              assignment: number,
              open: true,
              until: over ? null : assignment.until,
            })}
        >
          {reopen}
        </button>
      {/if}
      <button class="button" aria-label={about(edit)} onclick={() => (editing = true)}>{edit}</button>
      <SureButton sure={m.assign_drop_sure()} label={about(m.assign_drop())} onsure={() => ondrop(title)}>
        {m.assign_drop()}
      </SureButton>
    </p>
  </header>
  {#if editing}<DeadlineDialog {model} {assignment} title={about(edit)} onclose={() => (editing = false)} />{/if}
  <AssignmentLink code={view.code} {number} lan={view.lan} open={taking && assignment.attempts === 0} />
  <p class="counts bold" role="status">
    {'task' in assignment
      ? m.assign_sheet_counts({ people: assignment.attempts, done: assignment.scored })
      : m.assign_counts({ people, attempts: assignment.attempts, over: assignment.scored, done })}
  </p>
  {#if results.refusal !== null && results.refusal.code !== 'unknown-assignment'}
    <p class="fault-text" role="alert">{refusalWords(results.refusal)}</p>
  {/if}
  {#if 'lesson' in assignment && attempts.length > 0}
    <AttemptTable {assignment} {attempts} {title} />
    {#if practise !== null}
      <p>
        <b>{m.assign_practise()}</b>
        <span class="chip">{practise.rule}</span>
        {m[`rule_${practise.rule}_right` as const]()}
        {#if practise.lesson !== null}<a href="/lessons/{practise.lesson.id}">
            <Said text={practise.lesson.title} />
          </a>{/if}
      </p>
    {/if}
    <div class="line-2">
      <button
        class="button"
        aria-label={about(m.assign_csv())}
        onclick={() =>
          saveFile(`assignment-${number}.csv`, attemptsCsv(assignment, attempts, !nameless), FILE_TYPES.csv)}
      >
        <Icon name="save" />{m.assign_csv()}
      </button>
      <label class="option">
        <input class="tick-box" type="checkbox" bind:checked={nameless} />{m.assign_nameless()}
      </label>
    </div>
  {/if}
  <Fold heading={m.grades_heading()}><Gradebook {model} {view} only={{ assignment: number }} /></Fold>
</article>

<style>
  header {
    justify-content: space-between;
  }
  header > div {
    min-width: 0;
  }
</style>
