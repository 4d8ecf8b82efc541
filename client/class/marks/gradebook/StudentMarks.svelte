<script lang="ts">
  import { untrack } from 'svelte';
  import { averageOf, cellOf, isCounted, weightedTotalOf, columnTraits } from '#shared/class/marks/gradebook.ts';
  import { MARK_KINDS } from '#shared/class/base/columns.ts';
  import { m } from '#messages';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import { cellWords, columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { studentAttendance } from '../attendance.ts';
  import NeededConcepts from '../standings/NeededConcepts.svelte';
  import MarkFigures from './MarkFigures.svelte';
  import { withoutEarlyZeros } from '../../meetings/running-meeting.ts';
  import { watchGradebook } from '../watch-gradebook.svelte.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { conceptsNeedingWork } from '#shared/class/evidence/standing.ts';

  /** One student's marks for the term. All missed work can be excused at once, as for a late enrolment or an illness. */
  interface Props extends DashboardProps {
    record: string;
    /** If omitted, the component fetches the gradebook itself. */
    gradebook?: ReturnType<typeof watchGradebook>;
  }
  let { model, view, record, gradebook }: Props = $props();

  const fetched = untrack(() => gradebook) ?? watchGradebook(() => ({ model, view }));
  const book = $derived(fetched.answer && withoutEarlyZeros(fetched.answer.gradebook, view));
  /** A merge moves the student to another row. */
  const row = $derived(book?.rows.find((one) => [one, ...one.merged].some((part) => part.record === record)));

  const work = new LiveQuery(
    () => model.request('studentWork', { record: row?.record ?? record }),
    () => (row ? JSON.stringify([row.record, row.marks]) : null),
  );

  const missed = $derived.by(() => {
    if (!book || !row || !model.may('marker')) return [];
    return book.columns.flatMap((column, i) => {
      const { state, adjustment } = cellOf(book, row, i, book.gradeBy);
      const isMissed = isCounted(column) && (state === 'missing' || state === 'incomplete');
      return isMissed ? { column: column.id, seen: adjustment } : [];
    });
  });
  let kept = $state<readonly string[]>([]);
  let refusal = $state.raw<Failure | null>(null);
  let excused = $state(0);
  const chosen = $derived(missed.filter(({ column }) => !kept.includes(column)));

  async function excuse(): Promise<void> {
    if (!row || chosen.length === 0) return;
    const cells = chosen.map((one) => ({ ...one, changes: { excused: true } as const }));
    const reply = await withRetry(() =>
      model.request('records', { command: { type: 'edit', record: row.record, cells } }),
    );
    [refusal, excused] = reply.ok ? [null, cells.length] : [reply, 0];
    await fetched.refresh();
  }
</script>

{#if book && row && book.columns.length > 0}
  {const { sum, weights } = $derived(weightedTotalOf(book, row, book.gradeBy))}
  {const working = $derived(weights === 0 ? '' : [sum, weights].map((one) => Number(one.toFixed(2))).join(' ÷ '))}
  <MarkFigures
    figures={[
      [m.term_average(), String(averageOf(book, row, book.gradeBy) ?? '–'), working],
      [m.meetings_attendance(), m.book_attended(studentAttendance(view, book, row))],
    ]}
  />
  {#if work.answer !== null}
    <NeededConcepts {model} {view} student={row} concepts={conceptsNeedingWork(work.answer.standings)} />
  {/if}
  <table class="plain-table breaks">
    <thead class="small muted">
      <tr>
        <td></td>
        {#each MARK_KINDS as kind (kind)}<th scope="col">{markKindWords(kind)}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each book.columns as column, i (column.id)}
        {const { id } = $derived(column)}
        {const detail = $derived(
          [columnDetail(column), columnTraits(column).isLeftOut && m.book_left_out()].filter(Boolean),
        )}
        <tr>
          <th scope="row">
            {columnWords(column)}
            <p class="small muted">{detail.join(' · ')}</p>
          </th>
          {#each MARK_KINDS as kind (kind)}
            {const words = $derived(cellWords(cellOf(book, row, i, kind), column))}
            <td class={{ bold: kind === book.gradeBy }}>
              {#if kind === book.gradeBy && missed.some((one) => one.column === id)}
                <label class="option">
                  <input
                    class="tick-box"
                    type="checkbox"
                    aria-label={m.assign_about({ what: columnWords(column), title: words })}
                    bind:checked={
                      () => !kept.includes(id),
                      (on: boolean) => (kept = on ? kept.filter((one) => one !== id) : [...kept, id])
                    }
                  />{words}
                </label>
              {:else}
                {words}
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/if}
{#if missed.length > 0}
  <p>
    <button class="button" aria-disabled={chosen.length === 0} onclick={() => void excuse()}>
      {m.book_excuse_these({ count: chosen.length })}
    </button>
  </p>
{/if}
<p class="no-gap bold" role="status">{excused > 0 ? m.book_excused_these({ count: excused }) : ''}</p>
<Fault of={refusal} />

<style>
  td,
  thead th {
    overflow-wrap: normal;
    word-break: keep-all;
  }
</style>
