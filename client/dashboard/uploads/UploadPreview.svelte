<script lang="ts">
  import type { Cell } from '../../../shared/class/marks/gradebook.ts';
  import type { RecordId } from '../../../shared/class/model/people.ts';
  import type { RecordView } from '../../../shared/class/students/records.ts';
  import { identifiersOf } from '../../../shared/class/students/roster.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { withIdentifier } from '../../words/identities.ts';
  import { byName } from '../by-name.ts';
  import { isUsable } from './marks-sheet.ts';
  import type { Match, Problem } from './match-marks.ts';

  /** What becomes of each row of a sheet of marks. The rows that need a look come first. */
  interface Props {
    matches: readonly Match[];
    students: readonly RecordView[];
    /** The students who get no mark from this sheet. */
    others: readonly RecordView[];
    /** The column as it is now. */
    cells: ReadonlyMap<RecordId, Cell>;
    picked: ReadonlyMap<number, RecordId>;
    onpick: (line: number, record: RecordId) => void;
  }
  let { matches, students, others, cells, picked, onpick }: Props = $props();

  const PROBLEMS: Readonly<Record<Problem, () => string>> = {
    stranger: m.upload_stranger,
    ambiguous: m.upload_ambiguous,
    mismatch: m.upload_mismatch,
    conflict: m.upload_conflict,
    repeated: m.upload_repeated,
    blank: m.upload_blank,
    unreadable: m.upload_unreadable,
    'out-of-range': m.upload_out_of_range,
    shifted: m.upload_shifted,
  };

  /** Only this line lists the students. The wrong file would otherwise make 400 lists of 400. */
  let choosing = $state<number | null>(null);

  const needsLook = ({ problem, line }: Match): boolean => problem !== null || picked.has(line);
  const sorted = $derived(matches.toSorted((a, b) => Number(needsLook(b)) - Number(needsLook(a))));
  const nameOf = (student: RecordView): string => withIdentifier(student.name ?? m.room_nameless(), student);

  function changeWords({ student, mark }: Match): string {
    const cell = cells.get(student?.record ?? '');
    if (cell?.state === 'overridden') return m.upload_override_stays({ mark: String(cell.grade) });
    if (cell?.state === 'excused') return m.upload_excuse_stays();
    const before = cell?.computed ?? mark;
    return before === mark ? '' : m.upload_was({ mark: String(before) });
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
<div class="scrolls" tabindex="0" role="region" aria-label={m.upload_preview()}>
  <table class="small breaks">
    <thead><tr><th scope="col">{m.upload_in_file()}</th><th scope="col">{m.upload_in_gradebook()}</th></tr></thead>
    <tbody>
      {#each sorted as match (match.line)}
        {@const { line, student, problem, mark } = match}
        <tr>
          <td>
            <span class="quiet">{m.upload_line({ line })}</span>
            <bdi>{[...new Set([match.name, ...identifiersOf(match), match.canvasId])].filter(Boolean).join(' · ')}</bdi>
            <b>{match.written}</b>
          </td>
          <td>
            {#if student !== null}<bdi>{nameOf(student)}</bdi>{/if}
            {#if problem === null && mark === 'excused'}
              <b>{m.book_excused()}</b>
            {:else if problem === null}
              <b>{mark}</b> <span class="muted">{changeWords(match)}</span>
            {:else}
              <p class={problem === 'blank' || problem === 'repeated' ? 'muted' : 'fault-text'}>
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
                <option value="">{m.desk_choose()}</option>
                {#each students.toSorted(byName) as one (one.record)}<option value={one.record}>
                    {nameOf(one)}
                  </option>{/each}
              </select>
            {:else if isUsable(mark) && needsLook(match)}
              {@const isRival = student !== null && problem !== null}
              <button class="button" onclick={() => (isRival ? onpick(line, student.record) : (choosing = line))}>
                {isRival ? m.upload_use_row() : m.upload_choose_student()}<span class="hidden">
                  {m.upload_line({ line })}
                </span>
              </button>
            {/if}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>
{#if others.length > 0}
  <details class="small breaks" open={others.length <= 10}>
    <summary>{m.upload_others({ count: others.length })}</summary>
    <p class="muted">{others.map(nameOf).join(m.list_comma())}</p>
  </details>
{/if}

<style>
  .scrolls {
    position: relative;
    height: max-content;
    max-height: 70vh;
    padding-inline: var(--s-2);
    border: 1px solid var(--edge);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  th,
  td {
    padding: var(--s-1) var(--s-2) var(--s-1) 0;
    border-bottom: 1px solid var(--edge);
    text-align: start;
    vertical-align: top;
  }
  td > b {
    margin-inline-start: var(--s-2);
  }
  button,
  select {
    display: flex;
    max-width: 100%;
    font-size: inherit;
  }
  summary {
    padding-block: var(--s-1);
  }
</style>
