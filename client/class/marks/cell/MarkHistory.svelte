<script lang="ts" module>
  const ACTIONS = {
    restart: m.history_restart,
    'correct-key': m.history_key,
    merge: m.history_merge,
    separate: m.history_separate,
    excuse: m.history_excuse_activity,
    unexcuse: m.history_unexcuse_activity,
    settle: m.history_settle,
    choose: m.history_choose,
    approve: m.history_approve,
    'move-work': m.history_move_work,
    'discard-work': m.history_discard_work,
  };

  export function markChangeWords(change: Partial<MarkChange>, column: GradebookColumn): string {
    const { action, excused, until, note, uploaded } = change;
    const words: string[] = action === undefined ? [] : [ACTIONS[action]()];
    if (uploaded !== undefined)
      words.push(uploaded === null ? m.history_no_upload() : m.upload_computed({ mark: uploaded }));
    for (const field of MARK_KINDS) {
      const kind = columnTraits(column).hasOneMark ? m.history_one_mark() : markKindWords(field);
      const mark = change[field];
      if (mark !== undefined) words.push(mark === null ? m.history_no_mark({ kind }) : m.history_mark({ kind, mark }));
    }
    if (excused !== undefined) words.push(excused ? m.book_excused() : m.history_no_excuse());
    if (until !== undefined)
      words.push(until === null ? m.history_no_until() : m.history_until({ time: deadlineWords(until) }));
    if (note !== undefined) words.push(note ? m.history_note() : m.history_no_note());
    // Remove duplicates, because an uploaded column's single mark is stored as both kinds of mark.
    return [...new Set(words)].join(' · ');
  }
</script>

<script lang="ts">
  import { columnTraits, type GradebookColumn } from '#shared/class/marks/gradebook.ts';
  import { MARK_KINDS } from '#shared/class/base/columns.ts';
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { MarkChange } from '#shared/class/people/records/mark-history.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import { teacherName } from '../../people/team/team-words.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  let { model, view, record, column }: DashboardProps & { record: RecordId; column: GradebookColumn } = $props();

  const history = new LiveQuery(
    () => model.request('markHistory', { record, column: column.id }),
    () => `${record} ${view.marking.changes} ${view.records.changes}`,
    { pause: () => 1000 },
  );
  const changes = $derived(history.answer?.changes ?? []);
</script>

<Fault of={history.refusal} />
{#if changes.length > 0}
  <section class="stack-2">
    <h3 class="heading-3">{m.history_heading()}</h3>
    <ol class="stack-1">
      {#each changes.toReversed() as change, i (i)}
        <li class="breaks">
          {markChangeWords(change, column)}<br />
          <span class="small muted"><bdi>{teacherName(view, change.by)}</bdi> · {deadlineWords(change.at)}</span>
        </li>
      {/each}
    </ol>
  </section>
{/if}
