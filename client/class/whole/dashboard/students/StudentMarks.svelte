<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { MARK_KINDS } from '#shared/class/base/columns.ts';
  import {
    cellOf,
    columnTraits,
    missedColumns,
    type Gradebook,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { cellWords, columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import OpenCell, { type CellSnapshot } from '#client/class/marks/cell/OpenCell.svelte';

  /** One student's marks for the term. All missed work can be excused at once, as for a late enrolment or an illness. */
  interface Props extends DashboardProps {
    book: Gradebook;
    row: GradebookRow;
    refresh: ComponentProps<typeof OpenCell>['refresh'];
  }
  let { model, view, book, row, refresh }: Props = $props();

  let pressed = $state.raw<CellSnapshot | null>(null);

  const missed = $derived(
    (model.may('marker') ? missedColumns(book, row) : []).map((column) => ({
      column: column.id,
      seen: row.adjusted?.[column.id]?.adjustment ?? {},
    })),
  );
  let refusal = $state.raw<Failure | null>(null);
  let excused = $state(0);

  async function excuse(): Promise<void> {
    const cells = missed.map((one) => ({ ...one, changes: { excused: true } as const }));
    const reply = await withRetry(() =>
      model.request('records', { command: { type: 'edit', record: row.record, cells } }),
    );
    [refusal, excused] = reply.ok ? [null, cells.length] : [reply, 0];
    await refresh();
  }
</script>

{#if book.columns.length > 0}
  <table class="plain-table breaks">
    <thead class="small muted">
      <tr>
        <td></td>
        {#each MARK_KINDS as kind (kind)}<th scope="col">{markKindWords(kind)}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each book.columns as column, i (column.id)}
        {const detail = $derived(
          [columnDetail(column), columnTraits(column).isLeftOut && m.book_left_out()].filter(Boolean),
        )}
        <tr>
          <th scope="row">
            <button
              class="bare-button text-button"
              aria-haspopup="dialog"
              onclick={() => (pressed = { book, row, column })}
            >
              {columnWords(column)}
            </button>
            <p class="small muted">{detail.join(' · ')}</p>
          </th>
          {#each MARK_KINDS as kind (kind)}
            <td class={{ bold: kind === book.gradeBy }}>{cellWords(cellOf(book, row, i, kind), column)}</td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/if}
{#if missed.length > 0}
  <p>
    <SureButton sure={m.book_excuse_sure({ count: missed.length })} onsure={() => void excuse()}>
      {m.book_excuse_these()}
    </SureButton>
  </p>
{/if}
<p class="no-gap bold" role="status">{excused > 0 ? m.book_excused_these({ count: excused }) : ''}</p>
<Fault of={refusal} />
{#if pressed !== null}<OpenCell {model} {view} {book} {pressed} {refresh} onclose={() => (pressed = null)} />{/if}

<style>
  table {
    font-size: var(--text-2);
  }
  td,
  thead th {
    overflow-wrap: normal;
    word-break: keep-all;
  }
</style>
