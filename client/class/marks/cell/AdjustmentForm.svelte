<script lang="ts">
  import { tick } from 'svelte';
  import {
    cellOf,
    columnTraits,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { MARK_KINDS, type MarkKind } from '#shared/class/base/columns.ts';
  import {
    changeAdjustment,
    changesTo,
    conflictsOf,
    LONGEST_NOTE,
    type Adjustment,
    type CellEdit,
    type AdjustmentChanges,
    type Field,
  } from '#shared/class/people/records/adjustments.ts';
  import { decimalIn, plainText } from '#shared/engine/room/typed-text.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { cellWordsInFull, columnWords } from '#client/ui/words/gradebook.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import DeadlineField from '../../base/parts/DeadlineField.svelte';
  import { parseMark } from '../uploads/marks-sheet.ts';
  import { deadlineFor } from '#shared/class/homework/deadlines.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { markChangeWords } from './MarkHistory.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  /** Edits one cell's overrides, excuse, extension and note. Each field shows the server's value until it is edited. */
  interface Props {
    model: Pick<ClassModel, 'request'>;
    book: Gradebook;
    row: GradebookRow;
    column: GradebookColumn;
    /** The student or the column has been deleted, so nothing can be saved. */
    isGone: boolean;
    refresh: () => Promise<unknown>;
  }
  let { model, book, row, column, isGone, refresh }: Props = $props();

  const uid = $props.id();

  /** The values of the edited fields. For the deadline this is only a flag, because `DeadlineField` holds its text. */
  const typed = $state<Partial<Record<MarkKind | 'note', string> & Record<'excused' | 'until', boolean>>>({});
  /** The baseline for detecting conflicts: the adjustment when editing began, with each field as it was just before its edit. */
  let seen: Adjustment | null = null;
  let withEarlier = $state(false);
  let invalid = $state<MarkKind | 'note' | null>(null);
  let error = $state.raw<(() => string) | null>(null);
  /** Somebody else's conflicting changes, which caused the last save to be refused. */
  let theirs = $state.raw<{ fields: readonly Field[]; adjustment: Adjustment } | null>(null);
  let deadline = $state<DeadlineField>();
  let form = $state<HTMLFormElement>();
  let isEdited = false;

  const cellAt = (one: GradebookColumn, kind: MarkKind = 'understanding') =>
    cellOf(book, row, book.columns.indexOf(one), kind);
  const stored = $derived(cellAt(column).adjustment);
  /** An uploaded column has one mark, so its one field overrides both. */
  const { hasOneMark } = $derived(columnTraits(column));
  const excused = $derived(typed.excused ?? stored.excused === true);
  const textOf = (field: MarkKind | 'note'): string => typed[field] ?? String(stored[field] ?? '');
  const isExtensible = $derived(
    column.kind === 'homework' &&
      !row.unassigned?.includes(column.id) &&
      (deadlineFor(column, row.section ?? null) !== null || column.open !== true),
  );

  /** The earlier columns that can be excused along with this one, or whose excuse can be withdrawn with it. */
  const earlier = $derived(
    book.columns.filter((one) => {
      if (!isBefore(one, column)) return false;
      const { state, adjustment } = cellAt(one);
      if (Object.keys(adjustment).some((field) => field !== 'excused' && field !== 'note')) return false;
      if (!excused) return stored.excused === true && state === 'excused';
      const isMissed = state === 'incomplete' || cellAt(one, 'participation').state === 'missing';
      return isMissed && adjustment.note === undefined;
    }),
  );

  /** A meeting and a homework are ordered by their dates, or by their numbers if one has no date. */
  function isBefore(one: GradebookColumn, other: GradebookColumn): boolean {
    const from = columnTraits(one).order;
    const to = columnTraits(other).order;
    if (from === null || to === null) return false;
    if (one.kind === other.kind) return book.columns.indexOf(one) < book.columns.indexOf(other);
    return from.date !== null && to.date !== null ? from.date < to.date : from.rank < to.rank;
  }

  /** What the cell would show without the instructor's adjustments. */
  function computedWords(kind: MarkKind): string {
    const index = book.columns.indexOf(column);
    const { computed = row.marks[index] ?? null } = row.adjusted?.[column.id] ?? {};
    const plain = { ...row, adjusted: { [column.id]: { adjustment: {}, computed } } };
    return cellWordsInFull(cellOf(book, plain, index, kind), column);
  }

  function fieldWords(field: Field, adjustment: Adjustment): string {
    const value = adjustment[field] ?? null;
    return field === 'note' && value !== null
      ? m.book_theirs_note({ note: value })
      : markChangeWords({ [field]: value }, column);
  }

  /** Whether the form may close. With unsaved changes, the first call shows a warning and returns false. */
  export function mayClose(): boolean {
    if (!isEdited || isGone) return true;
    isEdited = false;
    error = m.book_unsaved;
    form?.querySelector<HTMLElement>('.primary')?.focus();
    return false;
  }

  function see(fields: readonly Field[]): void {
    seen = changeAdjustment(seen ?? stored, Object.fromEntries(fields.map((field) => [field, stored[field] ?? null])));
  }

  function edit<Name extends Field>(field: Name, value: NonNullable<(typeof typed)[Name]>): void {
    if (typed[field] === undefined) see([field]);
    typed[field] = value;
  }

  function override(kind: MarkKind, text: string): void {
    for (const one of hasOneMark ? MARK_KINDS : [kind]) edit(one, text);
  }

  function isInvalid(field: MarkKind | 'note'): boolean {
    const text = typed[field]?.trim() ?? '';
    if (field === 'note') return text !== stored.note && [...text].length > LONGEST_NOTE;
    return text !== '' && markOf(field) === null;
  }

  /** The typed mark, or null if it is blank or invalid. A fraction is rounded to fit the column, but a plain number never is. */
  function markOf(kind: MarkKind): number | null {
    const text = plainText(textOf(kind));
    const mark = parseMark(text, 100);
    if (typeof mark !== 'object' || mark.percent > 100) return null;
    const rounded = hasOneMark ? mark.percent : Math.round(mark.percent);
    return /[/%]/.test(text) || rounded === decimalIn(text) ? rounded : null;
  }

  async function save(own: CellEdit, others: readonly CellEdit[] = []): Promise<void> {
    if (isGone) return;
    error = null;
    theirs = null;
    const command = { type: 'edit', record: row.record, cells: [own, ...others] } as const;
    const reply = await withRetry(() => model.request('records', { command }));
    if (reply.ok || reply.code === 'changed-meanwhile') await refresh();
    // Closing the element, unlike removing it, returns the focus to the cell.
    if (reply.ok) return form?.closest('dialog')?.close();
    await tick();
    const fields = reply.code === 'changed-meanwhile' ? conflictsOf(stored, own) : [];
    if (fields.length === 0) {
      error = () => refusalWords(reply);
      return;
    }
    theirs = { fields, adjustment: stored };
    see(fields);
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    invalid = ([...MARK_KINDS, 'note'] as const).find(isInvalid) ?? null;
    if (invalid !== null) return document.getElementById(`${uid}-${invalid}`)?.focus();
    const until = deadline ? deadline.read() : null;
    if (until === 'invalid') return;
    const note = textOf('note').trim() || null;
    const shown = {
      understanding: markOf('understanding'),
      participation: markOf('participation'),
      excused: excused || null,
      note,
      until,
    };
    const before = seen ?? stored;
    const fields = (Object.keys(typed) as Field[]).filter((field) => shown[field] !== (before[field] ?? null));
    const changes: AdjustmentChanges = Object.fromEntries(fields.map((field) => [field, shown[field]]));
    const others = (withEarlier ? earlier : []).map((one): CellEdit => {
      const { adjustment } = cellAt(one);
      // Withdrawing an excuse also clears that column's note, but only if it is the same as this cell's note.
      const withdrawn = { excused: null, ...(adjustment.note === stored.note && { note: null }) };
      return {
        column: one.id,
        seen: adjustment,
        changes: excused ? { excused, ...(note !== null && { note }) } : withdrawn,
      };
    });
    void save({ column: column.id, seen: before, changes }, others);
  }
</script>

<form class="stack-2" novalidate bind:this={form} onsubmit={submit} oninput={() => (isEdited = true)}>
  <div class="marks side-by-side">
    {#each hasOneMark ? MARK_KINDS.slice(0, 1) : MARK_KINDS as kind (kind)}
      {const title = $derived(hasOneMark ? m.upload_mark() : markKindWords(kind))}
      <div class="stack-1">
        <p id="{uid}-{kind}-computed">
          <b><bdi>{title}</bdi></b><br />{(hasOneMark ? m.upload_computed : m.book_computed)({
            mark: computedWords(kind),
          })}
        </p>
        <TextField
          id="{uid}-{kind}"
          label={m.book_override()}
          aria-label={m.assign_about({ what: m.book_override(), title })}
          note="{uid}-{kind}-computed"
          inputmode={hasOneMark ? 'decimal' : 'numeric'}
          disabled={excused && typed[kind] === undefined}
          bind:value={() => textOf(kind), (text: string) => override(kind, text)}
          error={invalid === kind ? (hasOneMark ? m.upload_override_invalid : m.book_override_invalid)() : null}
        />
      </div>
    {/each}
  </div>
  <TickBox
    label={m.book_excuse()}
    bind:checked={() => excused, (on: boolean) => edit('excused', on)}
    onchange={() => (withEarlier = false)}
  />
  {#if earlier.length > 0}
    {const columns = $derived(earlier.map(columnWords).join(m.list_comma()))}
    <TickBox
      label={excused ? m.book_excuse_earlier({ columns }) : m.book_unexcuse_earlier({ columns })}
      bind:checked={withEarlier}
    />
  {/if}
  {#if column.kind === 'homework' && (isExtensible || stored.until !== undefined || typed.until)}
    {const due = $derived(deadlineFor(column, row.section ?? null))}
    <DeadlineField
      bind:this={deadline}
      stored={stored.until ?? null}
      after={due}
      label={due === null ? m.book_extend() : m.book_extend_from({ time: deadlineWords(due) })}
      onedit={() => edit('until', true)}
    />
  {/if}
  <TextField
    id="{uid}-note"
    label={row.verified ? m.book_note() : m.book_note_unverified()}
    note={row.verified ? null : `${uid}-unverified`}
    maxlength={LONGEST_NOTE}
    bind:value={() => textOf('note'), (text: string) => edit('note', text)}
    error={invalid === 'note' ? m.book_note_too_long({ most: LONGEST_NOTE }) : null}
  />
  {#if !row.verified}
    <p class="small muted" id="{uid}-unverified">{hasOneMark ? m.book_unverified_upload() : m.book_unverified()}</p>
  {/if}
  <Fault of={isGone ? m.book_gone : error} />
  {#if theirs !== null}
    {const { fields, adjustment } = $derived(theirs)}
    <div
      class="stack-1 framed pad-4 breaks"
      role="alert"
      {@attach (box: HTMLElement) => box.scrollIntoView({ block: 'nearest' })}
    >
      <p class="fault-text">{m.book_theirs()}</p>
      <ul>
        {#each fields as field (field)}<li class="bold">{fieldWords(field, adjustment)}</li>{/each}
      </ul>
      <p>{m.book_theirs_next()}</p>
    </div>
  {/if}
  <p class="line-2">
    <button class="button primary" aria-disabled={isGone}>{m.book_save()}</button>
    {#if Object.keys(stored).length > 0 && !isGone}
      <SureButton
        sure={m.book_undo_sure()}
        onsure={() => void save({ column: column.id, seen: stored, changes: changesTo({}) })}
      >
        {m.book_undo()}
      </SureButton>
      <span class="small quiet">{m.book_undo_one()}</span>
    {/if}
  </p>
</form>

<style>
  .marks {
    --side: 7rem;
  }
  .marks :global(input:disabled) {
    opacity: 0.5;
  }
</style>
