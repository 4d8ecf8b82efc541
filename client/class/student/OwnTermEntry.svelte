<script lang="ts">
  import {
    cellOf,
    columnTraits,
    type Cell,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '../../../shared/class/marks/gradebook.ts';
  import type { StudentView } from '../../../shared/wire/class-view.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { withRetry } from '../../platform/net/retry-when-busy.ts';
  import Fold from '../../ui/parts/Fold.svelte';
  import { deadlineWords } from '../../ui/words/dates.ts';
  import { cellWordsInFull, columnDetail, columnWords } from '../../ui/words/gradebook.ts';
  import { markKindWords } from '../../ui/words/marks.ts';
  import ActivityList from '../results/ActivityList.svelte';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import EvidenceList from '../results/EvidenceList.svelte';
  import Fault from '../../ui/parts/Fault.svelte';

  interface Props {
    model: Pick<ClassModel, 'request'>;
    view: StudentView;
    book: Gradebook;
    row: GradebookRow;
    column: GradebookColumn;
    index: number;
  }
  let { model, view, book, row, column, index }: Props = $props();

  const { scope, hasOneMark, isLeftOut, part } = $derived(columnTraits(column));
  const kinds = $derived([book.gradeBy, book.gradeBy === 'understanding' ? 'participation' : 'understanding'] as const);
  const cells = $derived(
    kinds.slice(0, hasOneMark ? 1 : 2).map((kind) => ({ kind, ...cellOf(book, row, index, kind) })),
  );
  const { adjustment } = $derived(cellOf(book, row, index, book.gradeBy));
  /** The explanations could give away the answer to a question that is being asked. */
  const isAsked = $derived(view.discussion !== null || view.quiz?.purpose === 'ticket');

  function stateWords(cell: Cell): string {
    const { state, computed } = cell;
    if (state === 'overridden') return computed === null ? m.own_term_set() : m.own_term_changed({ computed });
    if (state === 'incomplete') return m.own_term_incomplete();
    return state === 'marked' ? '' : cellWordsInFull(cell, column);
  }
</script>

<li class="stack-2 one-column ruled">
  <h3 class="heading-4 breaks">{columnWords(column)} <span class="small muted">{columnDetail(column)}</span></h3>
  {#if column.sealed}<p class="muted small">{m.homework_sealed()}</p>
  {:else if isLeftOut}<p class="muted small">
      {m.own_term_left_out()}
    </p>{/if}
  {#if !column.sealed}
    <dl>
      {#each cells as cell (cell.kind)}
        <dt class:muted={cell.kind !== book.gradeBy}>
          {hasOneMark ? m.upload_mark() : markKindWords(cell.kind)}
        </dt>
        <dd><b>{cell.grade}</b> <span class="muted small">{stateWords(cell)}</span></dd>
      {/each}
    </dl>
  {/if}
  {#if column.kind === 'meeting' && column.meeting in view.corrections && row.marks[index]}
    <p class="note">{m.marks_key_corrected()}</p>
  {/if}
  {#if adjustment.note}<p class="note breaks">{m.own_term_note()} <bdi>{adjustment.note}</bdi></p>{/if}
  {#if column.kind === 'homework'}
    {@const { assignment } = column}
    {@const extended = adjustment.until}
    {#if extended !== undefined && (column.until === null || extended > column.until)}
      <p class="small">{m.own_term_extended({ time: deadlineWords(extended) })}</p>
    {:else if column.until !== null}
      <p class="muted small">{m.assignment_deadline({ time: deadlineWords(column.until) })}</p>
    {/if}
    {#if view.homework.some((one) => one.assignment === assignment && !one.finished)}
      <p><a class="button" href={withBase(`/class/${view.code}/assignment/${assignment}`)}>{m.homework_begin()}</a></p>
    {/if}
  {/if}
  {#if scope !== null && cells.some(({ state, computed }) => computed !== null || state === 'missing') && part !== 'legacy'}
    <Fold heading={m.own_term_evidence()}>
      {#if isAsked}
        <p class="muted">{m.own_term_later()}</p>
      {:else}
        {@const request = { scope, who: row.record }}
        {#await withRetry(() => model.request('evidence', request))}
          <p class="quiet" role="status">{m.keep_coming()}</p>
        {:then reply}
          {#if !reply.ok}
            <Fault of={reply} />
          {:else}
            <div class="stack-3 one-column">
              <ActivityList activities={reply.activities} />
              {#if reply.evidence.length === 0}
                <p class="muted">{m.own_term_no_evidence()}</p>
              {:else}
                <EvidenceList evidence={reply.evidence} />
              {/if}
            </div>
          {/if}
        {/await}
      {/if}
    </Fold>
  {/if}
</li>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--s-3);
  }
  .note {
    padding-left: var(--s-3);
    border-left: 4px solid var(--line);
  }
</style>
