<script lang="ts">
  import type { ColumnId } from '#shared/class/base/columns.ts';
  import { clashesBetween, type MergeClash } from '#shared/class/people/records/adjustments.ts';
  import type { MergeCommand, RecordView } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { columnIdWords } from '#client/ui/words/gradebook.ts';
  import { studentRecordLabel } from '#client/ui/words/identities.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import RadioRow from '../../base/parts/RadioRow.svelte';
  import { tryName, tryProgress } from '../cell/try-words.ts';

  /** Says what a merge of two students does, and asks which try counts wherever both have one. */
  interface Props extends DashboardProps {
    from: RecordView;
    into: RecordView;
    merge: (command: MergeCommand) => Promise<Failure | null>;
    onback: () => void;
  }
  let { model, view, from, into, merge, onback }: Props = $props();

  const uid = $props.id();

  const pair = $derived({ from: from.record, into: into.record });
  const fetched = new LiveQuery(
    () => model.request('mergeTries', pair),
    () => (model.status.state === 'online' ? `${pair.into} ${view.marking.changes}` : null),
    { pause: () => 2000 },
  );

  const chosen = $state<Record<ColumnId, string>>({});
  let refusal = $state.raw<Failure | null>(null);
  let isBusy = $state(false);

  const tries = $derived(Object.entries(fetched.answer?.tries ?? {}));
  const counts = $derived(
    tries.flatMap(([column, { entries }]) =>
      entries.filter(({ who }) => who === chosen[column]).map(({ who }) => ({ column, who })),
    ),
  );
  const isUndecided = $derived(counts.length < tries.length);
  const canMerge = $derived(fetched.answer !== null && !isUndecided && !isBusy);
  const clashes = $derived(clashesBetween(into, from));

  function clashWords({ column: id, field, counts: kept, other }: MergeClash): string {
    const column = columnIdWords(id, view);
    if (field === 'uploaded') return m.student_clash_uploaded({ column, counts: kept, other });
    if (field === 'until')
      return m.student_clash_until({ column, counts: deadlineWords(Number(kept)), other: deadlineWords(other) });
    const words = { column, kind: markKindWords(field), other };
    return kept === 'excused' ? m.student_clash_excused(words) : m.student_clash_mark({ ...words, counts: kept });
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!canMerge) return;
    isBusy = true;
    refusal = await merge({ type: 'merge', ...pair, counts });
    // One of them may have begun another try.
    if (refusal !== null) await fetched.refresh();
    isBusy = false;
  }
</script>

<form class="stack-3 one-column" onsubmit={(event) => void submit(event)}>
  <p class="breaks no-outline" tabindex="-1" {@attach (words: HTMLElement) => words.focus()}>
    {m.merge_effect({ from: studentRecordLabel(from), into: studentRecordLabel(into) })}
  </p>
  {#each tries as [column, { entries }] (column)}
    <fieldset>
      <legend class="legend">{m.merge_which({ column: columnIdWords(column, view) })}</legend>
      {#each entries as entry (entry.who)}
        <RadioRow
          name="{uid}-{column}"
          label={tryName(entry)}
          hint={tryProgress(entry, view.marking.gradeBy)}
          checked={chosen[column] === entry.who}
          onchoose={() => (chosen[column] = entry.who)}
        />
      {/each}
    </fieldset>
  {/each}
  {#if clashes.length > 0}
    <div class="callout stack-1">
      <p class="bold">{m.student_clashes()}</p>
      <ul class="stack-1">
        {#each clashes as clash, i (i)}<li>{clashWords(clash)}</li>{/each}
      </ul>
      <p class="small">{m.student_clashes_rest()}</p>
    </div>
  {/if}
  <Fault of={refusal ?? fetched.refusal} />
  <p class="line-2">
    <button class="button primary" aria-disabled={!canMerge} aria-describedby="{uid}-missing">
      {m.student_merge()}
    </button>
    <button class="button" type="button" onclick={onback}>{m.merge_back()}</button>
    <span class="small muted" id="{uid}-missing">{isUndecided ? m.merge_choose_first() : ''}</span>
  </p>
</form>
