<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { RecordCommand } from '../../../shared/class/students/records.ts';
  import type { RecordId } from '../../../shared/class/model/people.ts';
  import { identifiersOf } from '../../../shared/class/students/roster.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { Refusal } from '../../net/retry-when-busy.ts';
  import Dialog from '../../parts/Dialog.svelte';
  import Fold from '../../parts/Fold.svelte';
  import SureButton from '../../parts/SureButton.svelte';
  import PersonName from '../../room/PersonName.svelte';
  import { refusalWords } from '../../words/refusals.ts';
  import SeatActions from './SeatActions.svelte';
  import PickForm from './PickForm.svelte';
  import { watchRecords } from './records.svelte.ts';
  import { mergesFor } from './search.ts';
  import StudentLink from './StudentLink.svelte';

  /** Everything about one student: their seat in this meeting, and their record with its names, link and deletion. */
  interface Props {
    model: ClassModel;
    record: RecordId;
    /** Their pseudonym in this meeting. Without it, only the record is shown. */
    who?: string | undefined;
    onclose: () => void;
  }
  let { model, record, who, onclose }: Props = $props();

  const uid = $props.id();
  const records = untrack(() => watchRecords(model));

  let done = $state.raw<(() => string) | null>(null);
  let refusal = $state.raw<Refusal | null>(null);
  let outcome = $state<HTMLElement>();
  let showsRecord = $state(untrack(() => who === undefined));
  let isBusy = false;

  /** After a merge, the dialog shows the record that this one has become part of. */
  const student = $derived(
    records.all?.find((one) => one.record === record || one.merged.some((part) => part.record === record)),
  );
  const view = $derived(model.view?.role === 'instructor' ? model.view : null);
  const present = $derived(view?.students.find((one) => one.student === who));
  const name = $derived(student?.name ?? present?.name ?? m.room_nameless());
  const failure = $derived(refusal ?? records.refusal);

  /** Without `words`, success closes the dialog. */
  async function attempt(action: () => Promise<Refusal | null>, words?: () => string): Promise<boolean> {
    if (isBusy) return false;
    [isBusy, done, refusal] = [true, null, null];
    refusal = await action();
    isBusy = false;
    if (refusal === null && words === undefined) onclose();
    else if (refusal === null) done = words ?? null;
    // The pressed button is usually gone.
    await tick();
    outcome?.focus();
    return refusal === null;
  }

  const run = (command: RecordCommand, words: () => string) => attempt(() => records.run(command), words);

  /** The second click of a double click would land on whichever button has taken the first one's place. */
  function unmerge({ detail }: MouseEvent, part: RecordId): void {
    if (detail <= 1) void run({ type: 'unmerge', record: part }, m.student_unmerge_done);
  }
</script>

<Dialog title={(student ?? present) === undefined ? m.student_record() : name} {onclose} low>
  <div class="outcome no-outline" tabindex="-1" role="status" bind:this={outcome}>
    {#if failure !== null}
      <p class="fault-text">{refusalWords(failure)}</p>
    {:else if done !== null}
      <p class="bold">{done()}</p>
    {:else if (student ?? present) === undefined}
      <p class="quiet">{records.all === null ? m.keep_coming() : m.student_gone()}</p>
    {/if}
  </div>
  {#if student !== undefined}
    {#if student.key !== undefined}
      <p class="muted breaks">{[m.student_listed(), ...identifiersOf(student)].join(' · ')}</p>
    {:else if student.unlisted !== undefined}
      <p class="muted">{m.student_unlisted()}</p>
    {/if}
    {#if student.asksDeletion}<p class="request">{m.student_asks_words()}</p>{/if}
  {/if}
  {#if view !== null && present !== undefined}<SeatActions {model} {view} one={present} run={attempt} />{/if}
  {#if student !== undefined}
    {@const { record, aliases, merged } = student}
    {@const merges = mergesFor(student, records.all ?? [])}
    <Fold heading={m.student_record()} bind:open={showsRecord}>
      <section class="stack-2">
        <h4 class="heading-3">{m.student_names()}</h4>
        {#if aliases.length === 0}<p class="quiet">{m.student_names_none()}</p>{/if}
        {#each aliases as { who, name: typed } (who)}
          <div class="spread">
            <p class="breaks" id="{uid}-{who}">
              <b><PersonName name={typed} /></b>
              <span class="muted small">{who.startsWith('p') ? m.student_in_homework() : m.student_in_meetings()}</span>
            </p>
            {#if student.key !== undefined || aliases.length > 1}
              <SureButton
                sure={m.student_split_sure()}
                describedby="{uid}-{who}"
                onsure={() => void run({ type: 'split', who }, m.student_split_done)}
              >
                {m.student_split()}
              </SureButton>
            {/if}
          </div>
        {/each}
      </section>

      <section class="stack-2">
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
          onpick={(command: RecordCommand) => void run(command, m.student_merge_done)}
        />
        {#if merges.every(({ options }) => options.length === 0)}<p class="quiet">{m.student_merge_none()}</p>{/if}
      </section>

      <section class="stack-2">
        <h4 class="heading-3">{m.student_link()}</h4>
        {#key record}
          <StudentLink
            {model}
            {record}
            replace={() => run({ type: 'replace-link', record }, m.student_link_replaced)}
          />
        {/key}
      </section>

      <section class="stack-2">
        <h4 class="heading-3">{m.student_delete_heading()}</h4>
        <p class="muted small" id="{uid}-deletes">{m.student_delete_words()}</p>
        <div class="wrap-2">
          <SureButton
            sure={m.student_delete_sure({ name })}
            describedby="{uid}-deletes"
            onsure={() => void run({ type: 'delete', record }, m.student_delete_done)}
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
</Dialog>

<style>
  .outcome:empty {
    position: absolute;
  }
  section {
    grid-template-columns: minmax(0, 1fr);
    padding: var(--s-3) 0;
    border-top: 1px solid var(--edge);
  }
  .request {
    padding: var(--s-2) var(--s-3);
    background: var(--away-soft);
  }
</style>
