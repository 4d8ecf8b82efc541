<script lang="ts">
  import { untrack } from 'svelte';
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import { LONGEST_COLUMN_TITLE } from '#shared/class/evidence/mark-pair.ts';
  import type { ColumnId } from '#shared/class/base/columns.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import { tidyText } from '#shared/engine/room/names.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import SheetInput from '../../people/roster/SheetInput.svelte';
  import BonusChoice from './BonusChoice.svelte';
  import GapChoices from './GapChoices.svelte';
  import { isAmongMissing } from './gaps.ts';
  import { readMarks } from './marks-sheet.ts';
  import { matchMarks } from './match-marks.ts';
  import { parseMaximum } from './stated-scale.ts';
  import { previewUpload, type UploadChoices } from './upload-preview.ts';
  import UploadPreview from './UploadPreview.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  interface Props {
    model: Pick<ClassModel, 'request' | 'view'>;
    book: Gradebook;
    into?: ColumnId | undefined;
    refresh: () => Promise<unknown>;
    onsaved: (column: ColumnId) => void;
    onclose: () => void;
  }
  let { model, book, into, refresh, onsaved, onclose }: Props = $props();

  const uid = $props.id();
  const columns = $derived(book.columns.filter((one) => one.kind === 'upload'));

  let column = $state(untrack(() => into ?? ''));
  let title = $state<string>(untrack(() => m.upload_default_title({ number: columns.length + 1 })));
  let text = $state('');
  let chosen = $state<{ markColumn?: number; studentColumn?: number | undefined; outOf?: string | undefined }>({});
  let picked = $state.raw<ReadonlyMap<number, RecordId>>(new Map());
  let answers = $state<UploadChoices>({});
  let isBusy = $state(false);
  let error = $state.raw<(() => string) | null>(null);

  const target = $derived(columns.find(({ id }) => id === column));
  const typed = $derived(parseMaximum(chosen.outOf) ?? undefined);
  const isMistyped = $derived(chosen.outOf !== undefined && typed === undefined);
  const sheet = $derived(readMarks(text, { ...chosen, outOf: typed }));
  const isRead = $derived(sheet.markColumn !== -1);
  const matches = $derived(isRead ? matchMarks(sheet.lines, book.rows, picked) : []);
  const lacksScale = $derived(matches.some(({ mark }) => mark === 'no-scale'));
  const lastOutOf = $derived(target?.outOf ?? 100);
  const outOf = $derived(typed ?? sheet.stated ?? lastOutOf);
  const plan = $derived(previewUpload(book, target, matches, outOf, answers));
  const given = $derived(plan.changes.filter(({ isGiven }) => isGiven).length);
  const unverified = $derived(plan.changes.filter(({ isGiven, student }) => isGiven && !student.verified).length);
  const skipped = $derived(matches.filter((one) => one.problem !== null && !isAmongMissing(one, plan.gaps)).length);
  const hasTitle = $derived(target !== undefined || tidyText(title, LONGEST_COLUMN_TITLE) !== null);
  const canSave = $derived(given > 0 && hasTitle && !isMistyped && !lacksScale && plan.sheet !== null && !isBusy);

  function read(next: string, isNew: boolean): void {
    const isOther = next.split('\n', 1)[0] !== text.split('\n', 1)[0];
    text = next;
    picked = new Map<number, RecordId>();
    error = null;
    // A different first line means that another sheet was pasted in, so the earlier choices are reset.
    if (isNew || isOther) {
      chosen = {};
      answers = {};
    }
  }

  function useLastScale(): void {
    chosen.outOf = String(lastOutOf);
    document.getElementById(`${uid}-out-of`)?.focus();
  }

  /** Assigns a line to a student, who can have only one. An empty `record` clears the line's assignment. */
  function pick(line: number, record: RecordId): void {
    const rest = [...picked].filter(([other, its]) => other !== line && its !== record);
    picked = new Map(record === '' ? rest : [...rest, [line, record]]);
  }

  async function save(): Promise<void> {
    if (!canSave || plan.sheet === null) return;
    isBusy = true;
    error = null;
    const command = {
      ...(column === '' ? ({ type: 'add', title } as const) : ({ type: 'update', column } as const)),
      ...plan.sheet,
    };
    const reply = await withRetry(() => model.request('uploads', { command }));
    await refresh();
    isBusy = false;
    if (reply.ok) onsaved(reply.column);
    else error = reply.code === 'changed-meanwhile' ? m.upload_stale : () => refusalWords(reply);
  }
</script>

{#snippet sheetColumns()}
  {#each sheet.labels as label, i (i)}<option value={i}>{i + 1}. {label}</option>{/each}
{/snippet}

<Dialog title={m.upload_marks()} {onclose} roomy>
  <div class="side-by-side" style:--side="14rem">
    {#if columns.length > 0 || column !== ''}
      <label class="stack-1">
        <span class="muted small">{m.upload_into()}</span>
        <select class="select wide-select" bind:value={column} onchange={() => (answers = {})}>
          <option value="">{m.upload_new_column()}</option>
          {#each columns as one (one.id)}<option value={one.id}>{one.title}</option>{/each}
        </select>
      </label>
    {/if}
    {#if column === ''}
      <TextField
        label={m.upload_title()}
        maxlength={LONGEST_COLUMN_TITLE}
        bind:value={title}
        error={hasTitle ? null : m.upload_title_needed()}
      />
    {/if}
  </div>
  <SheetInput label={m.upload_paste()} rows={3} onchange={read} />
  {#if sheet.lines.length > 0 && sheet.labels.length > 1}
    <div class="side-by-side" style:--side="14rem">
      <label class="stack-1">
        <span class="muted small">{m.upload_student_column()}</span>
        <select
          class="select wide-select"
          bind:value={
            () => chosen.studentColumn ?? -1, (i: number) => (chosen.studentColumn = i === -1 ? undefined : i)
          }
        >
          <option value={-1}>{m.upload_any_identifier()}</option>
          {@render sheetColumns()}
        </select>
      </label>
      <label class="stack-1">
        <span class="muted small">{m.upload_mark_column()}</span>
        <select
          class="select wide-select"
          bind:value={
            () => sheet.markColumn,
            (i: number) => {
              chosen.markColumn = i;
              chosen.outOf = undefined;
              answers = {};
            }
          }
        >
          <option value={-1} disabled>{m.dashboard_choose()}</option>
          {@render sheetColumns()}
        </select>
      </label>
      <TextField
        id="{uid}-out-of"
        label={m.upload_out_of()}
        inputmode="decimal"
        note="{uid}-status"
        bind:value={
          () => chosen.outOf ?? String(sheet.stated ?? ''),
          (one: string) => {
            chosen.outOf = one;
            answers = { gaps: answers.gaps ?? {} };
          }
        }
        error={isMistyped ? m.upload_out_of_invalid() : null}
      />
    </div>
    <div class="line-2">
      <p class="bold" id="{uid}-status" role="status">
        {#if !isRead}
          {m.upload_choose_column()}
        {:else if lacksScale}
          {m.upload_ask_scale()}
        {:else}
          {m.upload_summary({ count: given, skipped })}
        {/if}
      </p>
      {#if lacksScale && target !== undefined}
        <button class="button" onclick={useLastScale}>{m.upload_same_scale({ outOf: lastOutOf })}</button>
      {/if}
    </div>
    {#if isRead}
      {#if plan.earlier > 0 && !lacksScale}
        {const scales = $derived({ count: plan.earlier, before: lastOutOf, outOf })}
        <Choice
          legend={(plan.hasTwoScales ? m.upload_two_scales : m.upload_earlier)(scales)}
          options={[
            ...(plan.hasTwoScales ? [['points', m.upload_keep_points(scales)] as const] : []),
            ['percent', plan.hasTwoScales ? m.upload_keep_percent() : m.upload_keep()],
            ['remove', m.upload_remove()],
          ]}
          value={answers.earlier ?? (plan.hasTwoScales ? undefined : 'percent')}
          onchange={(one: UploadChoices['earlier']) => (answers.earlier = one)}
        />
      {/if}
      <BonusChoice {plan} bind:bonus={answers.bonus} />
      {#if !lacksScale}
        <GapChoices
          gaps={plan.gaps}
          missingIsZero={target?.missingIsZero ?? false}
          unmatched={matches.filter(({ student }) => student === null).length}
          onanswer={(key, answer) => (answers.gaps = { ...answers.gaps, [key]: answer })}
        />
      {/if}
      <UploadPreview {matches} {plan} {picked} onpick={pick} />
    {/if}
  {:else if text.trim() !== ''}
    <p class="fault-text" role="alert">{m.upload_no_rows()}</p>
  {/if}
  <Fault of={error} />
  <p class="line-2">
    <button class="button primary" aria-disabled={!canSave} onclick={() => void save()}>
      {m.upload_save({ count: given })}
    </button>
    <span class="small muted">
      {plan.sheet === null || lacksScale ? m.upload_answer_first() : m.upload_visible({ count: unverified })}
    </span>
  </p>
</Dialog>
