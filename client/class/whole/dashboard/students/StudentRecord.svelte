<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { clashesBetween, type MergeClash } from '#shared/class/people/records/adjustments.ts';
  import type { RecordCommand } from '#shared/class/people/records/records.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fold from '#client/ui/parts/Fold.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { homeworkTitle } from '#client/ui/words/homework.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import { listed } from '#client/ui/words/text.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import StudentDevices from '#client/class/people/records/StudentDevices.svelte';
  import PickForm from '#client/ui/parts/PickForm.svelte';
  import type { watchRecords } from '#client/class/people/records.svelte.ts';
  import RestartHomework from '#client/class/homework/RestartHomework.svelte';
  import { mergesFor, type MergeCommand } from '#client/class/people/search.ts';
  import MergeButton from '#client/class/people/records/MergeButton.svelte';
  import { mergeSuggester } from '#client/class/people/records/suggested-merges.ts';
  import { withRosterNames } from '#client/class/people/roster-names.ts';
  import StudentLink from '#client/class/people/records/StudentLink.svelte';

  /** A student's devices, and their record with its merges, link and deletion. */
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
  let isBusy = false;

  /** After a merge, it shows the record that this one has become part of. */
  const student = $derived(
    records.all?.find((one) => one.record === record || one.merged.some((part) => part.record === record)),
  );
  const asTyped = $derived(model.view?.role === 'instructor' ? model.view : null);
  const view = $derived(asTyped && withRosterNames(asTyped));
  const name = $derived(student?.name ?? m.room_nameless());
  const failure = $derived(refusal ?? records.refusal);

  async function attempt(action: () => Promise<Failure | null>, words: () => string): Promise<boolean> {
    if (isBusy) return false;
    isBusy = true;
    done = null;
    refusal = null;
    refusal = await action();
    isBusy = false;
    if (refusal === null) done = words;
    // Move the focus to the outcome, because the pressed button has usually been removed.
    await tick();
    outcome?.focus();
    return refusal === null;
  }

  const run = (command: RecordCommand, words: () => string) => attempt(() => records.run(command), words);

  /** The student's panel goes with them, so the page reports a deletion. */
  async function remove(id: RecordId): Promise<void> {
    const report = ondeleted;
    if (await run({ type: 'delete', record: id }, m.student_delete_done)) report();
  }

  function clashesOf({ from, into }: MergeCommand): readonly MergeClash[] {
    const find = (id: RecordId) => records.all?.find((one) => one.record === id);
    return clashesBetween(find(into), find(from));
  }

  function clashWords({ column: id, field, counts, other }: MergeClash): string {
    const [kind, number = '', part] = id.split('_');
    const meeting = (part === undefined ? m.term_meeting : m.book_continued)({ meeting: Number(number) });
    const upload = view?.marking.uploads?.find((one) => one.id === id);
    const column = upload?.title ?? (kind === 'homework' ? m.term_homework({ number: Number(number) }) : meeting);
    if (field === 'uploaded') return m.student_clash_uploaded({ column, counts, other });
    if (field === 'until')
      return m.student_clash_until({ column, counts: deadlineWords(Number(counts)), other: deadlineWords(other) });
    const words = { column, kind: markKindWords(field), other };
    return counts === 'excused' ? m.student_clash_excused(words) : m.student_clash_mark({ ...words, counts });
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
{#if student !== undefined}
  {#if student.unlisted !== undefined}
    {const from = $derived(student.record)}
    {const into = $derived(
      view && model.may('co-instructor') ? mergeSuggester(records.all ?? [], view)(student) : null,
    )}
    <p class="muted" id="{uid}-unlisted">{m.student_unlisted()}</p>
    {#if into !== null}
      <div class="wrap-2">
        <MergeButton
          {into}
          describedby="{uid}-unlisted"
          onmerge={() => void run({ type: 'merge', from, into: into.record }, m.student_merge_done)}
        />
      </div>
    {/if}
  {/if}
  {#if student.asksDeletion}<p class="callout">{m.student_asks_words()}</p>{/if}
{/if}
{#if student?.devices !== undefined && model.may('marker')}
  <Fold heading={m.devices_heading()} beside={String(student.devices.length)}>
    <StudentDevices
      {model}
      {student}
      onapprove={(command: RecordCommand) => void run(command, m.approve_done)}
      ondone={(words: string) =>
        void attempt(
          () => Promise.resolve(null),
          () => words,
        )
      }
    />
  </Fold>
{/if}
{#if view !== null && student !== undefined && model.may('co-instructor')}
  {const { record, aliases, merged } = $derived(student)}
  {const merges = $derived(mergesFor(student, records.all ?? []))}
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
      <PickForm
        label={m.student_merge_with()}
        button={m.student_merge()}
        groups={merges}
        onpick={(command: MergeCommand) => void run(command, m.student_merge_done)}
      >
        {#snippet effect(merge: MergeCommand)}
          {const clashes = $derived(clashesOf(merge))}
          {#if clashes.length === 0}
            <p class="muted small">{m.student_merge_keeps()}</p>
          {:else}
            <div class="callout stack-1">
              <p class="bold">{m.student_clashes()}</p>
              <ul class="stack-1">
                {#each clashes as clash, i (i)}<li>{clashWords(clash)}</li>{/each}
              </ul>
              <p class="small">{m.student_clashes_rest()}</p>
            </div>
          {/if}
        {/snippet}
      </PickForm>
      {#if merges.every(({ options }) => options.length === 0)}<p class="quiet">{m.student_merge_none()}</p>{/if}
    </section>

    <section class="stack-2 one-column ruled">
      <h4 class="heading-3">{m.student_link()}</h4>
      {#if student.accounts}<p class="breaks">{m.student_account({ labels: listed(student.accounts) })}</p>{/if}
      {#key record}
        <StudentLink
          {model}
          {view}
          {record}
          replace={() => run({ type: 'replace-link', record }, m.student_link_replaced)}
        />
      {/key}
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
{/if}
