<script lang="ts">
  import { tick } from 'svelte';
  import type { ColumnId } from '#shared/class/base/columns.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import { conflictAt } from '#shared/class/marks/gradebook.ts';
  import type { UnclearCommand, UnclearStudent } from '#shared/class/marks/whose-work/unclear-students.ts';
  import type { MergeCommand } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { byName } from '../../base/by-name.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import StepsAside from '../../base/parts/StepsAside.svelte';
  import LinkDialog from '../../people/records/LinkDialog.svelte';
  import { nameWords } from '../../people/student-names.ts';
  import ConflictCard from '../cell/ConflictCard.svelte';
  import OpenCell, { type CellSnapshot } from '../cell/OpenCell.svelte';
  import { workColumnId } from '../cell/work-column.ts';
  import { watchGradebook } from '../watch-gradebook.svelte.ts';
  import MergeDialog from './MergeDialog.svelte';
  import type { Stop } from './stop.ts';
  import UnclearEntry from './UnclearEntry.svelte';

  /** The list of students who may be somebody else. With a `stop`, it has only what holds that up, and then leads back to it. */
  let { model, view, stop, onclose }: DashboardProps & { stop?: Stop; onclose: () => void } = $props();

  /** The students are grouped by the command for the whole list that takes them, so that it is plain what it will do. */
  const GROUPS = [
    { takenBy: 'merge-all', heading: m.unclear_fit },
    { takenBy: 'keep-all-apart', heading: m.unclear_no_fit },
    { takenBy: null, heading: m.unclear_choose },
  ] as const;
  const STOP_WORDS = {
    export: { why: m.unclear_before_export, resume: m.unclear_resume_export },
    send: { why: m.unclear_before_send, resume: m.unclear_resume_send },
  };

  const uid = $props.id();
  const gradebook = watchGradebook(() => ({ model, view }));
  const list = new LiveQuery(
    () => model.request('unclear', {}),
    () =>
      model.may('marker') && model.status.state === 'online'
        ? `${view.unclear} ${view.records.changes} ${view.marking.changes}`
        : null,
    { pause: () => 2000 },
  );

  let merging = $state.raw<{ readonly record: RecordId; readonly other?: RecordId | undefined } | null>(null);
  let linked = $state<RecordId | null>(null);
  let pressed = $state.raw<CellSnapshot | null>(null);
  /** What was done last. `merged`: the records that undoing it would separate. */
  let done = $state.raw<{ readonly words: string; readonly merged?: readonly RecordId[] } | null>(null);
  let refusal = $state.raw<Failure | null>(null);
  let outcome = $state<HTMLElement>();
  let isBusy = $state(false);

  const book = $derived(gradebook.answer?.gradebook);
  const records = $derived(new Map(book?.rows.map((row) => [row.record, row])));
  const held = $derived(
    book?.columns.filter((column) => column.unclear && stop?.includes(column)).map(workColumnId) ?? [],
  );
  const concerns = (columns: readonly ColumnId[]): boolean => !stop || columns.some((id) => held.includes(id));
  const students = $derived(
    (list.answer?.students ?? [])
      .flatMap((entry) => {
        const student = records.get(entry.record);
        return student && concerns(entry.columns) ? { entry, student } : [];
      })
      .sort((a, b) => byName(a.student, b.student)),
  );
  const cells = $derived(
    (list.answer?.cells ?? []).flatMap(({ record, column: id }) => {
      const row = records.get(record);
      const column = row && book?.columns.find((one) => workColumnId(one) === id && conflictAt(row, one)?.flagged);
      return book && row && column && concerns([id]) ? { book, row, column } : [];
    }),
  );
  const count = $derived(students.length + cells.length);
  const isLoaded = $derived(book !== undefined && (list.answer !== null || !model.may('marker')));
  const failure = $derived(refusal ?? list.refusal ?? gradebook.refusal);

  const nameOf = (id: RecordId): string => nameWords(records.get(id) ?? { name: null });

  /** The button that was pressed goes away, so the focus moves to the outcome. */
  async function report(what: typeof done): Promise<void> {
    await Promise.all([gradebook.refresh(), list.refresh()]);
    done = what;
    merging = null;
    isBusy = false;
    await tick();
    outcome?.focus();
  }

  async function run(command: UnclearCommand, what: typeof done): Promise<Failure | null> {
    if (isBusy) return null;
    isBusy = true;
    refusal = null;
    const reply = await withRetry(() => model.request('unclear', { command }));
    if (reply.ok) await report(what);
    else isBusy = false;
    return reply.ok ? null : reply;
  }

  function merge(command: MergeCommand): Promise<Failure | null> {
    const { from, into } = command;
    return run(command, { words: m.unclear_merged({ from: nameOf(from), into: nameOf(into) }), merged: [from] });
  }

  async function mergeAtOnce(from: RecordId, into: RecordId): Promise<void> {
    const failed = await merge({ type: 'merge', from, into });
    if (failed?.code === 'two-tries') merging = { record: from, other: into };
    else refusal = failed;
  }

  async function keepApart(record: RecordId): Promise<void> {
    refusal = await run({ type: 'keep-apart', record }, { words: m.unclear_kept({ name: nameOf(record) }) });
  }

  async function runOnAll(type: NonNullable<UnclearStudent['takenBy']>, ids: readonly RecordId[]): Promise<void> {
    const what =
      type === 'merge-all' ? { words: m.unclear_merged_all(), merged: ids } : { words: m.unclear_kept_all() };
    refusal = await run({ type, records: ids }, what);
  }

  async function unmerge(ids: readonly RecordId[]): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    for (const record of ids) {
      const reply = await withRetry(() => model.request('records', { command: { type: 'unmerge', record } }));
      refusal = reply.ok ? null : reply;
      if (!reply.ok) break;
    }
    await report(refusal === null ? { words: m.student_unmerge_done() } : done);
  }
</script>

<StepsAside when={(merging ?? linked ?? pressed) !== null}>
  <Dialog title={m.unclear_title()} {onclose} low>
    <div class="line-1-2 no-gap no-outline" tabindex="-1" role="status" bind:this={outcome}>
      {#if done !== null && !hidden.names}
        {const { words, merged } = $derived(done)}
        <p class="bold breaks">{words}</p>
        {#if merged !== undefined && model.may('co-instructor')}
          <button class="bare-button text-button" onclick={({ detail }) => detail < 2 && void unmerge(merged)}>
            {m.student_unmerge()}
          </button>
        {/if}
      {/if}
    </div>
    <Fault of={failure} />
    {#if !isLoaded || (isBusy && count === 0)}
      {#if failure === null}<p class="quiet" role="status">{m.keep_coming()}</p>{/if}
    {:else if count > 0}
      <p class="muted">{stop ? STOP_WORDS[stop.kind].why() : m.unclear_words()}</p>
      {#if hidden.names}
        <p><NamesSwitch /></p>
      {:else}
        {#each GROUPS as { takenBy, heading } (takenBy)}
          {const members = $derived(students.filter(({ entry }) => entry.takenBy === takenBy))}
          {const flagged = $derived(takenBy === null ? cells : [])}
          {#if members.length + flagged.length > 0}
            <div role="group" aria-labelledby="{uid}-{takenBy}">
              <div class="group spread">
                <p class="small bold muted" id="{uid}-{takenBy}">{heading()}</p>
                {#if takenBy !== null && members.length > 1}
                  {const ids = $derived(members.map(({ entry }) => entry.record))}
                  <button class="button" onclick={({ detail }) => detail < 2 && void runOnAll(takenBy, ids)}>
                    {takenBy === 'merge-all' ? m.unclear_merge_all() : m.unclear_all_apart()}
                  </button>
                {/if}
              </div>
              <ul>
                {#each members as { entry, student } (entry.record)}
                  {const { record } = $derived(entry)}
                  <li class="ruled">
                    <UnclearEntry
                      {model}
                      {view}
                      {entry}
                      {student}
                      {records}
                      onmerge={(into: RecordId) => void mergeAtOnce(record, into)}
                      onchoose={(other?: RecordId) => (merging = { record, other })}
                      onapart={() => void keepApart(record)}
                      onlink={(other: RecordId) => (linked = other)}
                    />
                  </li>
                {/each}
                {#each flagged as cell (`${cell.row.record} ${cell.column.id}`)}
                  <li class="ruled">
                    <ConflictCard {model} {...cell} ondone={(words: string) => void report({ words })}>
                      <button class="button" aria-haspopup="dialog" onclick={() => (pressed = cell)}>
                        {m.conflict_override()}
                      </button>
                    </ConflictCard>
                  </li>
                {/each}
              </ul>
            </div>
          {/if}
        {/each}
      {/if}
    {:else if held.length > 0}
      <!-- An instructor's list has everybody, and so only lags behind the gradebook. -->
      <p role="status">{model.may('co-instructor') ? m.keep_coming() : m.unclear_colleague()}</p>
    {:else}
      <p>{stop ? m.unclear_clear() : m.unclear_empty()}</p>
      <p>
        <button class="button primary" onclick={({ detail }) => detail < 2 && (stop?.resume ?? onclose)()}>
          {stop ? STOP_WORDS[stop.kind].resume() : m.people_finished()}
        </button>
      </p>
    {/if}
  </Dialog>
</StepsAside>
{#if merging !== null}
  <MergeDialog {model} {view} {...merging} isUnclear {merge} onclose={() => (merging = null)} />
{/if}
{#if linked !== null}<LinkDialog {model} {view} record={linked} onclose={() => (linked = null)} />{/if}
{#if pressed !== null && book !== undefined}
  <OpenCell {model} {view} {book} {pressed} refresh={gradebook.refresh} onclose={() => (pressed = null)} />
{/if}

<style>
  .group {
    gap: var(--s-1) var(--s-2);
    padding-bottom: var(--s-1);
  }
</style>
