<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { MergeCommand, RecordCommand } from '#shared/class/people/records/records.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fold from '#client/ui/parts/Fold.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { homeworkTitle } from '#client/ui/words/homework.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { watchRecords } from '#client/class/people/records.svelte.ts';
  import RestartHomework from '#client/class/homework/RestartHomework.svelte';
  import MergeDialog from '#client/class/marks/whose-work/MergeDialog.svelte';
  import { withRosterNames } from '#client/class/people/roster-names.ts';

  /** A student's record, with its merges and its deletion. */
  interface Props {
    model: ClassModel;
    records: ReturnType<typeof watchRecords>;
    record: RecordId;
    /** The record needs the instructor's attention, so it starts unfolded. */
    isReview: boolean;
    ondeleted: () => void;
  }
  let { model, records, record, isReview, ondeleted }: Props = $props();

  const uid = $props.id();

  let done = $state.raw<(() => string) | null>(null);
  let refusal = $state.raw<Failure | null>(null);
  let outcome = $state<HTMLElement>();
  let showsRecord = $state(untrack(() => isReview));
  let restarting = $state<number | null>(null);
  let isMerging = $state(false);
  let isBusy = false;

  /** After a merge, it shows the record that this one has become part of. */
  const student = $derived(
    records.all?.find((one) => one.record === record || one.merged.some((part) => part.record === record)),
  );
  const asTyped = $derived(model.view?.role === 'instructor' ? model.view : null);
  const view = $derived(asTyped && withRosterNames(asTyped));
  const name = $derived(student?.name ?? m.room_nameless());
  const failure = $derived(refusal ?? records.refusal);

  /** Moves the focus to the outcome, because the pressed button has usually been removed. */
  async function showOutcome(words: (() => string) | null): Promise<void> {
    done = words;
    await tick();
    outcome?.focus();
  }

  async function run(command: RecordCommand, words: () => string): Promise<boolean> {
    if (isBusy) return false;
    isBusy = true;
    done = null;
    refusal = await records.run(command);
    isBusy = false;
    await showOutcome(refusal === null ? words : null);
    return refusal === null;
  }

  async function merge(command: MergeCommand): Promise<Failure | null> {
    const failed = await records.run(command);
    if (failed !== null) return failed;
    isMerging = false;
    refusal = null;
    await showOutcome(m.student_merge_done);
    return null;
  }

  /** The student's panel goes with them, so the page reports a deletion. */
  async function remove(id: RecordId): Promise<void> {
    const report = ondeleted;
    if (await run({ type: 'delete', record: id }, m.student_delete_done)) report();
  }

  /** The second click of a double click would land on whichever button has taken the first one's place. */
  function unmerge({ detail }: MouseEvent, part: RecordId): void {
    if (detail <= 1) void run({ type: 'unmerge', record: part }, m.student_unmerge_done);
  }
</script>

<div class="no-gap no-outline" tabindex="-1" role="status" bind:this={outcome}>
  {#if failure !== null}
    <p class="fault-text">{refusalWords(failure)}</p>
  {:else if done !== null}
    <p class="bold">{done()}</p>
  {/if}
</div>
{#if student?.unlisted !== undefined}<p class="muted">{m.student_unlisted()}</p>{/if}
{#if student?.asksDeletion}
  <p class="callout">{student.verified ? m.student_asks_words() : m.student_asks_unverified()}</p>
{/if}
{#if view !== null && student !== undefined && model.may('co-instructor')}
  {const { record, aliases, merged } = $derived(student)}
  <Fold heading={m.student_record()} bind:open={showsRecord}>
    {#if view.assignments.length > 0 && aliases.some(({ who }) => who.startsWith('p'))}
      <section class="stack-2 one-column ruled">
        <h4 class="heading-3" id="{uid}-restart">{m.restart_heading()}</h4>
        <select
          class="select wide-select"
          aria-labelledby="{uid}-restart"
          onchange={({ currentTarget: { value } }) => (restarting = value === '' ? null : Number(value))}
        >
          <option value="">{m.dashboard_choose()}</option>
          {#each view.assignments as one (one.assignment)}
            <option value={one.assignment}>
              {m.assign_about({ what: m.term_homework({ number: one.assignment }), title: homeworkTitle(one) })}
            </option>
          {/each}
        </select>
        {#if restarting !== null}
          {#key restarting}<RestartHomework {model} {record} {name} assignment={restarting} />{/key}
        {/if}
      </section>
    {/if}

    <section class="stack-2 one-column ruled">
      <h4 class="heading-3">{m.student_merge_heading()}</h4>
      {#each merged as part (part.record)}
        <div class="spread">
          <p class="breaks" id="{uid}-{part.record}">{m.student_merged({ name: part.name ?? m.room_nameless() })}</p>
          <button
            class="button"
            aria-describedby="{uid}-{part.record}"
            onclick={(event) => unmerge(event, part.record)}
          >
            {m.student_unmerge()}
          </button>
        </div>
      {/each}
      <p>
        <button class="button" aria-haspopup="dialog" onclick={() => (isMerging = true)}>
          {m.unclear_merge_search()}
        </button>
      </p>
    </section>

    <section class="stack-2 one-column ruled">
      <h4 class="heading-3">{m.student_delete_heading()}</h4>
      <p class="muted small" id="{uid}-deletes">{m.student_delete_words()}</p>
      <div class="wrap-2">
        <SureButton
          sure={m.student_delete_sure({ name })}
          describedby="{uid}-deletes"
          onsure={() => void remove(record)}
        >
          {m.student_delete()}
        </SureButton>
        {#if student.asksDeletion}
          <button class="button" onclick={() => void run({ type: 'keep', record }, m.student_keep_done)}>
            {m.student_keep()}
          </button>
        {/if}
      </div>
    </section>
  </Fold>
  {#if isMerging}<MergeDialog {model} {view} {record} {merge} onclose={() => (isMerging = false)} />{/if}
{/if}
