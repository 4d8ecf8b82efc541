<script lang="ts">
  import {
    conflictAt,
    type Conflict,
    type ConflictEntry,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { dateWords } from '#client/ui/words/dates.ts';
  import { columnWords } from '#client/ui/words/gradebook.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { deviceWords } from '../../people/records/device-words.ts';
  import NotTheirs from '../../people/records/NotTheirs.svelte';

  /** The work of several devices in one cell, and the ways to settle it. */
  interface Props {
    model: ClassModel;
    book: Gradebook;
    row: GradebookRow;
    column: GradebookColumn;
    /** By default, the student and the column. */
    heading?: string;
    ondone: (words: string) => void;
  }
  let { model, book, row, column, heading, ondone }: Props = $props();

  const uid = $props.id();
  let refusal = $state.raw<Failure | null>(null);

  const { flagged, entries }: Conflict = $derived(conflictAt(row, column) ?? { entries: [] });
  const hasChoice = $derived(entries.length > 1 && entries.some(({ counts }) => counts));

  const cellName = $derived(m.assign_about({ what: row.name ?? m.room_nameless(), title: columnWords(column) }));

  function progressWords({ done, size, marks }: ConflictEntry): string {
    const isMarked = marks !== null && !(book.gradeBy === 'understanding' && (marks.ungraded ?? marks.incomplete));
    return [
      done !== undefined && size !== undefined && m.conflict_progress({ done, size }),
      isMarked && m.conflict_mark({ kind: markKindWords(book.gradeBy), mark: marks[book.gradeBy] }),
    ]
      .filter(Boolean)
      .join(' · ');
  }

  /** The second click of a double click would land on the next card. */
  async function settle({ detail }: MouseEvent, counts?: string): Promise<void> {
    if (detail > 1) return;
    const cell = { record: row.record, column: column.kind === 'meeting' ? `meeting_${column.meeting}` : column.id };
    const command = {
      type: 'settle',
      ...cell,
      seen: entries.map(({ who }) => who),
      ...(counts && { counts }),
    } as const;
    const reply = await withRetry(() => model.request('records', { command }));
    refusal = reply.ok ? null : reply;
    if (reply.ok) ondone(m.conflict_settled({ cell: cellName }));
  }
</script>

{#if entries.length > 0}
  <section class="stack-2 one-column" aria-labelledby={uid}>
    <h3 class="heading-3 breaks" id={uid}><bdi>{heading ?? cellName}</bdi></h3>
    <ol>
      {#each entries as entry (entry.who)}
        {const { who, at, counts } = $derived(entry)}
        <li class="stack-2 one-column ruled">
          <div id="{uid}-{who}">
            <p class="spread">
              <b>{progressWords(entry)}</b>
              {#if counts}
                <span class="chip soft-good"><Icon name="check" />{m.conflict_counts()}</span>
              {/if}
            </p>
            <p class="small muted">{[at && dateWords(at), deviceWords(entry)].filter(Boolean).join(' · ')}</p>
          </div>
          {#if model.may('marker')}
            <NotTheirs {model} student={row} {who} describedby="{uid}-{who}" {ondone}>
              {#if hasChoice && (flagged || !counts)}
                <button class="button" aria-describedby="{uid}-{who}" onclick={(event) => void settle(event, who)}>
                  {counts ? m.conflict_keep() : m.conflict_choose()}
                </button>
              {/if}
            </NotTheirs>
          {/if}
        </li>
      {/each}
    </ol>
    {#if flagged && !hasChoice && model.may('marker')}
      <p>
        <button class="button" aria-describedby={uid} onclick={(event) => void settle(event)}>
          {m.conflict_leave()}
        </button>
      </p>
    {/if}
    <Fault of={refusal} />
  </section>
{/if}
