<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { RecordCommand, RecordId } from '../../../shared/class/records.ts';
  import { identifiersOf } from '../../../shared/class/roster.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import type { Refusal } from '../../net/retry-when-busy.ts';
  import Dialog from '../../parts/Dialog.svelte';
  import SureButton from '../../parts/SureButton.svelte';
  import PersonName from '../../room/PersonName.svelte';
  import { refusalWords } from '../../words/refusals.ts';
  import MergeForm from './MergeForm.svelte';
  import { watchRecords } from './records.svelte.ts';
  import StudentLink from './StudentLink.svelte';

  /** One student's record: their names, merges, personal link and deletion. */
  let { model, record, onclose }: { model: ClassModel; record: RecordId; onclose: () => void } = $props();

  const uid = $props.id();
  const records = untrack(() => watchRecords(model));

  let done = $state.raw<(() => string) | null>(null);
  let refusal = $state.raw<Refusal | null>(null);
  let outcome = $state<HTMLElement>();
  let isBusy = false;

  /** After a merge, the dialog shows the record that this one has become part of. */
  const student = $derived(
    records.all?.find((one) => one.record === record || one.merged.some((part) => part.record === record)),
  );
  const name = $derived(student?.name ?? m.room_nameless());
  const failure = $derived(refusal ?? records.refusal);

  async function run(command: RecordCommand, words: () => string): Promise<boolean> {
    if (isBusy) return false;
    [isBusy, done, refusal] = [true, null, null];
    refusal = await records.run(command);
    isBusy = false;
    if (refusal === null) done = words;
    // The pressed button is usually gone.
    await tick();
    outcome?.focus();
    return refusal === null;
  }

  /** The second click of a double click would land on whichever button has taken the first one's place. */
  function unmerge({ detail }: MouseEvent, part: RecordId): void {
    if (detail <= 1) void run({ type: 'unmerge', record: part }, m.student_unmerge_done);
  }
</script>

<Dialog title={student === undefined ? m.student_record() : name} close={m.lesson_close()} {onclose} low>
  <div class="outcome no-outline" tabindex="-1" role="status" bind:this={outcome}>
    {#if failure !== null}
      <p class="fault-text">{refusalWords(failure)}</p>
    {:else if done !== null}
      <p class="bold">{done()}</p>
    {:else if student === undefined}
      <p class="quiet">{records.all === null ? m.keep_coming() : m.student_gone()}</p>
    {/if}
  </div>
  {#if student !== undefined}
    {@const { record, aliases, merged } = student}
    {@const isListed = student.key !== undefined}
    {#if isListed}
      <p class="muted breaks">{[m.student_listed(), ...identifiersOf(student)].join(' · ')}</p>
    {:else if student.unlisted !== undefined}
      <p class="muted">{m.student_unlisted()}</p>
    {/if}
    {#if student.asksDeletion}<p class="request">{m.student_asks_words()}</p>{/if}

    <section class="stack-2">
      <h3 class="heading-4">{m.student_names()}</h3>
      {#if aliases.length === 0}<p class="quiet">{m.student_names_none()}</p>{/if}
      {#each aliases as { who, name: typed } (who)}
        <div class="row spread">
          <p class="breaks" id="{uid}-{who}">
            <b><PersonName name={typed} /></b>
            <span class="muted small">{who.startsWith('p') ? m.student_in_homework() : m.student_in_meetings()}</span>
          </p>
          {#if isListed || aliases.length > 1}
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
      <h3 class="heading-4">{m.student_merge_heading()}</h3>
      {#each merged as part (part.record)}
        <div class="row spread">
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
      <MergeForm
        {student}
        all={records.all ?? []}
        onmerge={(from: RecordId, into: RecordId) => void run({ type: 'merge', from, into }, m.student_merge_done)}
      />
    </section>

    <section class="stack-2">
      <h3 class="heading-4">{m.student_link()}</h3>
      {#key record}
        <StudentLink {model} {record} replace={() => run({ type: 'replace-link', record }, m.student_link_replaced)} />
      {/key}
    </section>

    <section class="stack-2">
      <h3 class="heading-4">{m.student_delete_heading()}</h3>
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
  {/if}
</Dialog>

<style>
  .outcome:empty {
    position: absolute;
  }
  section {
    grid-template-columns: minmax(0, 1fr);
    padding-top: var(--s-3);
    border-top: 1px solid var(--edge);
  }
  .row {
    gap: var(--s-1) var(--s-2);
  }
  .request {
    padding: var(--s-2) var(--s-3);
    background: var(--away-soft);
  }
</style>
