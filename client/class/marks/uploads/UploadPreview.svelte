<script lang="ts">
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import { identifiersOf } from '#shared/class/people/roster/roster.ts';
  import { m } from '#messages';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import { byName } from '../../base/by-name.ts';
  import ChangeWords from './ChangeWords.svelte';
  import { isAmongMissing } from './gaps.ts';
  import { missingMarkKind, isUsableMark } from './marks-sheet.ts';
  import type { MarkMatch, MatchProblem } from './match-marks.ts';
  import type { UploadChange, MarksUploadPreview } from './upload-preview.ts';

  /** What becomes of each row of a sheet of marks, and of each student whom it lacks. The rows that need a look come first. */
  interface Props {
    matches: readonly MarkMatch[];
    plan: MarksUploadPreview;
    picked: ReadonlyMap<number, RecordId>;
    onpick: (line: number, record: RecordId) => void;
  }
  let { matches, plan, picked, onpick }: Props = $props();

  const PROBLEMS: Readonly<Record<MatchProblem, () => string>> = {
    stranger: m.upload_stranger,
    ambiguous: m.upload_ambiguous,
    mismatch: m.upload_mismatch,
    conflict: m.upload_conflict,
    repeated: m.upload_repeated,
    blank: m.upload_blank,
    unreadable: m.upload_unreadable,
    'out-of-range': m.upload_out_of_range,
    date: m.upload_date,
    'no-scale': m.upload_no_scale,
    shifted: m.upload_shifted,
  };

  /** The only line whose menu of students is rendered. A wrong file would otherwise render 400 menus of 400 students. */
  let choosing = $state<number | null>(null);

  const { changes, gaps } = $derived(plan);
  const undecided = $derived(new Set(gaps.flatMap(({ answer, students: its }) => (answer === undefined ? its : []))));
  const needsLook = ({ problem, line }: MarkMatch): boolean =>
    (problem !== null && problem !== 'no-scale') || picked.has(line);
  const rankOf = (match: MarkMatch): number =>
    needsLook(match) ? 0 : typeof match.mark === 'object' && match.mark.percent > 100 ? 1 : 2;
  const sorted = $derived(matches.toSorted((a, b) => rankOf(a) - rankOf(b)));
  const nameOf = (student: RecordView): string => withIdentifier(student.name ?? m.room_nameless(), student);
  const byRecord = $derived(new Map(changes.map((one) => [one.student.record, one])));
  const students = $derived(changes.map(({ student }) => student));
  const shown = $derived(
    new Set(
      matches.filter((one) => one.problem === null || isAmongMissing(one, gaps)).map(({ student }) => student?.record),
    ),
  );
  const others = $derived(
    matches.some(({ mark }) => mark === 'no-scale') ? [] : changes.filter(({ student }) => !shown.has(student.record)),
  );
</script>

{#snippet outcome(change: UploadChange)}
  {#if undecided.has(change.student)}<b class="fault-text">{m.upload_gap_open()}</b>{:else}<ChangeWords {change} />{/if}
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
<div class="scrolls" tabindex="0" role="region" aria-label={m.upload_preview()}>
  <table class="plain-table small breaks">
    <thead class="bold">
      <tr>
        <th scope="col">{m.upload_in_file()}</th>
        <th scope="col">{m.upload_in_gradebook()}</th>
      </tr>
    </thead>
    <tbody>
      {#each sorted as match (match.line)}
        {const { line, student, problem, mark } = $derived(match)}
        {const change = $derived(byRecord.get(student?.record ?? ''))}
        <tr>
          <td>
            <span class="quiet">{m.upload_line({ line })}</span>
            <bdi>{[...new Set([match.name, ...identifiersOf(match), match.canvasId])].filter(Boolean).join(' · ')}</bdi>
            <b>{match.written}</b>
          </td>
          <td>
            {#if student !== null}<bdi>{nameOf(student)}</bdi>{/if}
            {#if problem === null || isAmongMissing(match, gaps)}
              {#if change}{@render outcome(change)}{/if}
            {:else}
              <p
                class={problem === 'blank' || problem === 'repeated' || problem === 'no-scale' ? 'muted' : 'fault-text'}
              >
                {PROBLEMS[problem]()}
              </p>
            {/if}
            {#if choosing === line}
              <select
                class="select"
                aria-label={m.assign_about({ what: m.upload_choose_student(), title: m.upload_line({ line }) })}
                value={picked.get(line) ?? ''}
                onchange={({ currentTarget }) => onpick(line, currentTarget.value)}
                {@attach (select: HTMLElement) => select.focus()}
              >
                <option value="">{m.dashboard_choose()}</option>
                {#each students.toSorted(byName) as one (one.record)}
                  <option value={one.record}>
                    {nameOf(one)}
                  </option>
                {/each}
              </select>
            {:else if
              isUsableMark(mark)
                ? needsLook(match)
                : missingMarkKind(match) !== null && (student === null || picked.has(line))
            }
              {const isRival = $derived(student !== null && (problem === 'conflict' || problem === 'repeated'))}
              <button
                class="button"
                onclick={() => (isRival && student ? onpick(line, student.record) : (choosing = line))}
              >
                {isRival ? m.upload_use_row() : m.upload_choose_student()}<span class="hidden">
                  {m.upload_line({ line })}
                </span>
              </button>
            {/if}
          </td>
        </tr>
      {/each}
    </tbody>
    {#if others.length > 0}
      <tbody>
        <tr class="bold">
          <th colspan="2" scope="rowgroup">{m.upload_others({ count: others.length })}</th>
        </tr>
        {#each others as change (change.student.record)}
          <tr>
            <td><bdi>{nameOf(change.student)}</bdi></td>
            <td>{@render outcome(change)}</td>
          </tr>
        {/each}
      </tbody>
    {/if}
  </table>
</div>

<style>
  .scrolls {
    position: relative;
    height: max-content;
    max-height: 50vh;
    padding-inline: var(--s-2);
    border: 1px solid var(--edge);
  }
  table {
    table-layout: fixed;
  }
  td {
    vertical-align: top;
  }
  td > :global(b) {
    display: inline-block;
    margin-inline-start: var(--s-2);
  }
  button,
  select {
    display: flex;
    max-width: 100%;
    font-size: inherit;
  }
</style>
