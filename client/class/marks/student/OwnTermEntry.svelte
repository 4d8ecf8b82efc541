<script lang="ts">
  import {
    cellOf,
    columnTraits,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
    type HomeworkColumn,
  } from '#shared/class/marks/gradebook.ts';
  import { MARK_KINDS } from '#shared/class/base/columns.ts';
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Fold from '#client/ui/parts/Fold.svelte';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { columnDetail, columnWords } from '#client/ui/words/gradebook.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import ActivityList from '../../evidence/ActivityList.svelte';
  import CellMarks from '../../evidence/grids/CellMarks.svelte';
  import EvidenceList from '../../evidence/EvidenceList.svelte';
  import StandingMark from '../../evidence/StandingMark.svelte';
  import { STANDING_WORDS } from '../../evidence/standing-words.ts';

  interface Props {
    model: Pick<ClassModel, 'request'>;
    view: StudentView;
    book: Gradebook;
    row: GradebookRow;
    column: GradebookColumn;
    index: number;
    /** The class is being asked a question, so no explanation is shown. */
    isAsked: boolean;
  }
  let { model, view, book, row, column, index, isAsked }: Props = $props();

  const { scope, isLeftOut, part } = $derived(columnTraits(column));
  const cells = $derived(MARK_KINDS.map((kind) => cellOf(book, row, index, kind)));
  const hasWork = $derived(
    scope !== null && cells.some(({ state, computed }) => computed !== null || state === 'missing'),
  );
  const { adjustment } = $derived(cellOf(book, row, index, book.gradeBy));

  /** An extension counts if it ends after the deadline, or if it is all that keeps closed homework open to the student. */
  function isExtendedTo(extension: number, { assignment, open, until }: HomeworkColumn): boolean {
    if (until === null) return open === undefined;
    return extension > until || view.homework.some((one) => one.assignment === assignment && one.until === extension);
  }

  /** A term has many columns, and the server may have to load each, so their work is fetched only as the page scrolls. */
  let isNear = $state(false);
  let isUnfolded = $state(false);
  const sumStamp = $derived(isNear ? JSON.stringify([cells, view.corrections]) : null);
  const stamp = $derived(isUnfolded ? row : sumStamp);
  const work = new LiveQuery(
    () => model.request('evidence', { scope: scope ?? { meeting: 0 }, who: row.record }),
    () => (hasWork ? stamp : null),
  );

  function noticeWhenNear(entry: HTMLElement): () => void {
    const onseen = (seen: IntersectionObserverEntry[]) => (isNear ||= seen.some((one) => one.isIntersecting));
    const observer = new IntersectionObserver(onseen, { rootMargin: '300px' });
    observer.observe(entry);
    return () => observer.disconnect();
  }
</script>

<li class="stack-2 one-column ruled" {@attach noticeWhenNear}>
  <h4 class="heading-4 breaks">{columnWords(column)} <span class="small muted">{columnDetail(column)}</span></h4>
  {#if column.sealed}
    <p class="muted small">{column.kind === 'meeting' ? m.ticket_sealed() : m.homework_sealed()}</p>
  {:else if isLeftOut}
    <p class="muted small">
      {m.own_term_left_out()}
    </p>
  {/if}
  {#if !column.sealed}<CellMarks {book} {row} {column} work={work.answer} />{/if}
  {#if column.kind === 'meeting' && column.meeting in view.corrections && row.marks[index]}
    <p class="note">{m.marks_key_corrected()}</p>
  {/if}
  {#if adjustment.note}
    <p class="note breaks">{m.own_term_note()} <bdi>{adjustment.note}</bdi></p>
  {/if}
  {#if column.kind === 'homework'}
    {const { assignment } = $derived(column)}
    {const extended = $derived(adjustment.until)}
    {const isOpen = $derived(column.open ?? row.pending?.includes(column.id))}
    {#if extended !== undefined && isExtendedTo(extended, column)}
      <p class="small">{m.own_term_extended({ time: deadlineWords(extended) })}</p>
    {:else if column.until !== null}
      <p class="muted small">{m.assignment_deadline({ time: deadlineWords(column.until) })}</p>
    {/if}
    <!-- A deadline passes without a new view, which may therefore still list the homework. -->
    {#if isOpen && view.homework.some((one) => one.assignment === assignment && !one.finished)}
      <p><a class="button" href={withBase(`/class/${view.code}/assignment/${assignment}`)}>{m.homework_begin()}</a></p>
    {/if}
  {/if}
  {#if hasWork && part !== 'legacy'}
    <Fold heading={m.own_term_evidence()} level={4} bind:open={isUnfolded}>
      {#if isAsked}
        <p class="muted">{m.own_term_later()}</p>
      {:else if work.refusal !== null}
        <Fault of={work.refusal} />
      {:else if work.answer === null}
        <p class="quiet" role="status">{m.keep_coming()}</p>
      {:else}
        {const { activities, evidence, standings = {} } = $derived(work.answer)}
        {const tried = $derived(
          Object.entries(standings).filter(([concept]) => evidence.some((one) => one.concept === concept)),
        )}
        <div class="stack-3 one-column">
          {#if tried.length > 0}
            <div class="stack-1">
              <p class="bold">{m.own_term_that_week()}</p>
              <ul class="stack-1">
                {#each tried as [concept, own] (concept)}
                  {const standing = $derived(own?.standing ?? 'not-met')}
                  <li class="row-2">
                    <StandingMark {standing} />
                    <span>{conceptWords(concept)} <span class="small muted">· {STANDING_WORDS[standing]()}</span></span>
                  </li>
                {/each}
              </ul>
            </div>
          {/if}
          <ActivityList {activities} />
          {#if evidence.length === 0}
            <p class="muted">{m.own_term_no_evidence()}</p>
          {:else}
            <EvidenceList {evidence} />
          {/if}
        </div>
      {/if}
    </Fold>
  {/if}
</li>

<style>
  .note {
    padding-left: var(--s-3);
    border-left: 4px solid var(--line);
  }
</style>
