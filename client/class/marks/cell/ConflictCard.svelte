<script lang="ts">
  import type { Snippet } from 'svelte';
  import {
    conflictAt,
    type Conflict,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '#shared/class/marks/gradebook.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { columnWords } from '#client/ui/words/gradebook.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { nameWords } from '../../people/student-names.ts';
  import { workColumnId } from './work-column.ts';
  import { tryName, tryProgress } from './try-words.ts';

  /** The tries in one cell, of which the instructor chooses one. If there is nothing to choose, the work is only confirmed. */
  interface Props {
    model: ClassModel;
    book: Gradebook;
    row: GradebookRow;
    column: GradebookColumn;
    /** By default, the student and the column. */
    heading?: string;
    ondone: (words: string) => void;
    /** Other buttons beside the one that confirms. */
    children?: Snippet;
  }
  let { model, book, row, column, heading, ondone, children }: Props = $props();

  const uid = $props.id();
  let refusal = $state.raw<Failure | null>(null);

  const { flagged, entries }: Conflict = $derived(conflictAt(row, column) ?? { entries: [] });
  const hasChoice = $derived(entries.length > 1 && entries.some(({ counts }) => counts));
  const cellName = $derived(m.assign_about({ what: nameWords(row), title: columnWords(column) }));

  /** The second click of a double click would land on the next card. */
  async function settle({ detail }: MouseEvent, counts: string): Promise<void> {
    if (detail > 1) return;
    // The card may have gone by the time of the answer.
    const report = ondone;
    const words = m.conflict_settled({ cell: cellName });
    const seen = entries.map(({ who }) => who);
    const command = { type: 'settle', record: row.record, column: workColumnId(column), seen, counts } as const;
    const reply = await withRetry(() => model.request('records', { command }));
    refusal = reply.ok ? null : reply;
    if (reply.ok) report(words);
  }
</script>

{#if entries[0] !== undefined && (flagged || hasChoice)}
  {const first = $derived(entries[0].who)}
  <section class="stack-1 one-column" aria-labelledby={uid}>
    <h3 class="heading-3 breaks" id={uid}><bdi>{heading ?? cellName}</bdi></h3>
    {#if flagged}<p class="small muted">{hasChoice ? m.conflict_which() : m.conflict_doubted()}</p>{/if}
    <ol>
      {#each entries as entry (entry.who)}
        {const { who, counts } = $derived(entry)}
        <li class="line-1-2 ruled">
          <div class="try breaks" id="{uid}-{who}">
            <p>
              <b>{tryProgress(entry, book.gradeBy)}</b>
              {#if counts}
                <span class="chip soft-good"><Icon name="check" />{m.conflict_counts()}</span>
              {/if}
            </p>
            <p class="small muted"><bdi>{tryName(entry)}</bdi></p>
          </div>
          {#if model.may('marker') && hasChoice && (flagged || !counts)}
            <button class="button" aria-describedby="{uid}-{who}" onclick={(event) => void settle(event, who)}>
              {counts ? m.conflict_keep() : m.conflict_choose()}
            </button>
          {/if}
        </li>
      {/each}
    </ol>
    {#if !hasChoice && model.may('marker')}
      <p class="wrap-2">
        <button class="button" aria-describedby={uid} onclick={(event) => void settle(event, first)}>
          {m.conflict_confirm()}
        </button>
        {@render children?.()}
      </p>
    {/if}
    <Fault of={refusal} />
  </section>
{/if}

<style>
  .try {
    flex: 1 1 12rem;
  }
</style>
