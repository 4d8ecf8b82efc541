<script lang="ts">
  import { cellOf, isCounted, type Gradebook, type GradebookRow } from '../../../../shared/class/marks/gradebook.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { withRetry, type Refusal } from '../../../platform/net/retry-when-busy.ts';
  import { cellWords, columnDetail, columnWords } from '../../../ui/words/gradebook.ts';
  import { refusalWords } from '../../../ui/words/refusals.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';

  /** The work that a student has missed, which can be excused together, as for a late enrolment or an illness. */
  interface Props {
    model: Pick<ClassModel, 'request' | 'may'>;
    book: Gradebook;
    row: GradebookRow;
    refresh: () => Promise<unknown>;
  }
  let { model, book, row, refresh }: Props = $props();

  const missed = $derived(
    book.columns
      .map((column, i) => ({ column, cell: cellOf(book, row, i, book.gradeBy) }))
      .filter(({ column, cell }) => isCounted(column) && ['missing', 'incomplete'].includes(cell.state)),
  );
  const mayExcuse = $derived(model.may('marker'));
  let kept = $state<readonly string[]>([]);
  let refusal = $state.raw<Refusal | null>(null);
  let excused = $state(0);
  const chosen = $derived(missed.filter(({ column }) => !kept.includes(column.id)));

  async function excuse(): Promise<void> {
    if (chosen.length === 0) return;
    const cells = chosen.map(({ column, cell }) => ({
      column: column.id,
      seen: cell.adjustment,
      changes: { excused: true } as const,
    }));
    const reply = await withRetry(() =>
      model.request('records', { command: { type: 'edit', record: row.record, cells } }),
    );
    [refusal, excused] = reply.ok ? [null, cells.length] : [reply, 0];
    await refresh();
  }
</script>

{#if missed.length > 0}
  <section class="stack-1 breaks">
    <h3 class="heading-4">{m.book_missed()}</h3>
    {#each missed as { column, cell } (column.id)}
      {@const { id } = column}
      {@const words = [columnWords(column), columnDetail(column), cellWords(cell, column)].filter(Boolean).join(' · ')}
      {#if mayExcuse}
        <label class="option">
          <input
            class="tick-box"
            type="checkbox"
            bind:checked={
              () => !kept.includes(id), (on: boolean) => (kept = on ? kept.filter((one) => one !== id) : [...kept, id])
            }
          />{words}
        </label>
      {:else}<p>{words}</p>{/if}
    {/each}
    {#if mayExcuse}<p>
        <button class="button" aria-disabled={chosen.length === 0} onclick={() => void excuse()}>
          {m.book_excuse_these({ count: chosen.length })}
        </button>
      </p>{/if}
  </section>
{/if}
<p class="no-gap bold" role="status">{excused > 0 ? m.book_excused_these({ count: excused }) : ''}</p>
{#if refusal !== null}<p class="fault-text" role="alert">{refusalWords(refusal)}</p>{/if}
