<script lang="ts">
  import type { Student } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { byMostWrong, cellsInColumn, countAnswers, type AnswerCell, type AnswerRow } from './answer-rows.ts';
  import Meter from './Meter.svelte';
  import { attachGridKeys } from './grid-keys.ts';

  interface Props {
    label: string;
    headings: readonly string[];
    rows: readonly AnswerRow[];
    /** If true, the bars show the share of answers that are right, instead of the share of students who have answered. */
    showsAnswers: boolean;
    /** The column that is described beside the grid. */
    selected?: number | null;
    /** Without it, the headings can't be pressed. */
    oncolumn?: ((column: number) => void) | undefined;
    oncell: (student: Student, column: number) => void;
  }
  let { label, headings, rows, showsAnswers, selected = null, oncolumn, oncell }: Props = $props();

  const STATES: Readonly<Record<AnswerCell['state'], () => string>> = {
    right: m.answers_right,
    wrong: m.answers_wrong,
    answered: m.answers_answered,
    working: m.answers_working,
    blank: m.answers_blank,
  };

  let isByNeed = $state(false);

  const ordered = $derived(isByNeed ? rows.toSorted(byMostWrong) : rows);
</script>

{#snippet sorter(name: string, needFirst: boolean)}
  <th scope="col" class={needFirst ? 'total' : 'name'} aria-sort={isByNeed === needFirst ? 'ascending' : undefined}>
    <button class="bare-button" tabindex="-1" onclick={() => (isByNeed = needFirst)}>
      <span class="title"><bdi>{name}</bdi></span><Icon name="down" />
    </button>
  </th>
{/snippet}

{#snippet summary(heading: string, column: number)}
  {const { answered, right } = $derived(countAnswers(cellsInColumn(rows, column)))}
  {const percent = $derived(Math.round((100 * right) / answered))}
  <span class="title few-lines" data-cuts title={heading}>{heading}</span>
  <Meter part={showsAnswers ? right : answered} whole={showsAnswers ? answered : rows.length} good={showsAnswers} />
  <b aria-hidden="true">{showsAnswers ? (answered === 0 ? '–' : `${percent}%`) : answered}</b>
  <span class="hidden">
    {showsAnswers ? m.own_question_score({ right, answered }) : m.answers_count({ count: answered, all: rows.length })}
  </span>
{/snippet}

<div class="card frame">
  <table
    role="grid"
    aria-label={label}
    class={{ many: headings.length > 3 }}
    style:--columns={headings.length}
    {@attach attachGridKeys}
  >
    <thead>
      <tr>
        {@render sorter(m.answers_student(), false)}
        {#each headings as heading, i (i)}
          <th scope="col" tabindex={oncolumn ? undefined : -1}>
            {#if oncolumn}
              <button
                class="bare-button question"
                aria-pressed={i === selected}
                tabindex="-1"
                onclick={() => oncolumn(i)}
              >
                {@render summary(heading, i)}
              </button>
            {:else}
              <div class="question">{@render summary(heading, i)}</div>
            {/if}
          </th>
        {/each}
        {@render sorter(showsAnswers ? m.answers_total_right() : m.answers_total_done(), true)}
      </tr>
    </thead>
    <tbody>
      {#each ordered as { student, name, isOffline, cells } (student)}
        {const { answered, right } = $derived(countAnswers(cells))}
        <tr class={{ offline: isOffline }}>
          <th scope="row" class="name" tabindex="-1">
            <span class="row-2">
              <bdi class="one-line" data-cuts title={name}>{name}</bdi>
              {#if isOffline}
                <span class="away" title={m.answers_offline()}>
                  <Icon name="offline" /><span class="hidden">{m.answers_offline()}</span>
                </span>
              {/if}
            </span>
          </th>
          {#each cells as { state, letter = '' }, c (c)}
            <td tabindex={state === 'blank' ? -1 : undefined}>
              {#if state === 'blank'}
                <span class="cell blank"><span class="hidden">{STATES.blank()}</span></span>
              {:else}
                <button
                  class="cell {state}"
                  aria-label="{state === 'working' && isOffline ? m.answers_offline() : letter} {STATES[state]()}"
                  aria-haspopup="dialog"
                  tabindex="-1"
                  onclick={() => oncell(student, c)}
                >
                  {#if state === 'right' || state === 'wrong'}
                    {letter}<Icon name={state === 'right' ? 'check' : 'close'} />
                  {:else if state === 'answered'}
                    ●
                  {:else if isOffline}
                    <span class="word">
                      {m.answers_offline()}
                    </span>
                  {:else}
                    …
                  {/if}
                </button>
              {/if}
            </td>
          {/each}
          <td class="total" tabindex="-1">
            {#if answered === 0}–{:else if showsAnswers}{right}/{answered}{:else}{answered}/{cells.length}{/if}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .frame {
    --name: 8.5rem;
    --total: 4.25rem;
    --least: 5.25rem;
    position: relative;
    min-width: 0;
    max-height: max(18rem, 100dvh - 15.75rem);
    overflow: auto;
    scroll-padding: 6rem 0 0 var(--name);
  }
  table {
    width: 100%;
    min-width: calc(var(--name) + var(--total) + var(--columns) * var(--least));
    max-width: calc(var(--name) + var(--total) + var(--columns) * 11rem);
    padding-bottom: var(--s-2);
    border-spacing: 0;
    table-layout: fixed;
  }
  /* Names take the width that the columns and the side panel leave. */
  @media (min-width: 62rem) {
    table {
      --least: 4.75rem;
      --name: clamp(8.5rem, 100vw - 29rem - var(--columns) * var(--least), 15rem);
    }
  }
  th,
  td {
    position: relative;
    padding: 1px 2px;
  }
  :focus-visible {
    outline-offset: -3px;
  }
  thead th {
    position: sticky;
    top: 0;
    z-index: 2;
    height: 1px;
    padding-block: var(--s-1);
    border-bottom: 1px solid var(--edge);
    background: var(--raised);
    color: var(--ink-2);
    font-size: var(--text-1);
    font-weight: 600;
    vertical-align: bottom;
  }
  tbody tr:first-child > * {
    padding-top: var(--s-2);
  }
  .name {
    position: sticky;
    left: 0;
    z-index: 1;
    width: var(--name);
    padding-left: var(--s-3);
    background: var(--raised);
    text-align: start;
  }
  thead .name {
    z-index: 3;
  }
  tbody .name {
    font-weight: 400;
  }
  tbody tr:hover .name {
    font-weight: 600;
  }
  .away {
    display: flex;
    color: var(--away);
  }
  .frame :global(.icon) {
    width: 1rem;
    height: 1rem;
  }
  .total {
    width: var(--total);
    padding-right: var(--s-3);
    color: var(--ink-2);
    font-size: var(--text-1);
    text-align: end;
  }
  :is(.name, .total) > button {
    display: inline-flex;
    align-items: center;
    min-height: 1.5rem;
    padding: 0;
    white-space: nowrap;
  }
  thead th:not([aria-sort]) > button:not(:hover) > :global(.icon) {
    opacity: 0.3;
  }
  .question {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: end;
    gap: 3px;
    width: 100%;
    height: 100%;
    padding: var(--s-1) 3px;
    border-radius: var(--r-control);
    text-align: center;
  }
  .question .title {
    --lines: 3;
    line-height: 1.2;
  }
  .question b {
    color: var(--ink);
    font-size: var(--text-2);
    line-height: 1.2;
  }
  button.question {
    box-shadow: inset 0 0 0 1px var(--edge);
  }
  button.question:hover {
    background: var(--paper);
  }
  button.question[aria-pressed='true'] {
    box-shadow: inset 0 0 0 2px var(--action);
  }
  .cell {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 2px;
    width: 100%;
    height: 1.5rem;
    padding: 0;
    border: 1px solid transparent;
    border-radius: 4px;
    font-size: var(--text-1);
    font-weight: 700;
    line-height: 1;
  }
  button.cell {
    cursor: pointer;
  }
  button.cell:hover {
    border-color: var(--ink);
  }
  .blank {
    background: var(--paper);
    opacity: 0.6;
  }
  .answered {
    background: var(--sunk);
    color: var(--action);
  }
  .working {
    border-color: var(--focus);
    background: none;
    color: var(--focus);
  }
  .offline .working {
    border: 1px dashed var(--line);
    color: var(--ink-3);
    font-weight: 400;
  }
  .right {
    background: var(--army-3-soft);
    color: var(--army-3);
  }
  /* Not red, which stands for a broken rule. */
  .wrong {
    background: var(--valley-line);
    color: var(--on-valley);
  }
  .wrong:focus-visible {
    outline-offset: 0;
  }
  @media (max-width: 36rem) {
    .frame {
      --name: 5.25rem;
      --total: 2.75rem;
      --least: 1.65rem;
      max-height: max(18rem, 100dvh - 9rem);
      scroll-padding-top: 10rem;
    }
    .name {
      padding-left: var(--s-2);
    }
    .total {
      padding-inline: 0 var(--s-1);
    }
    .total :global(.icon),
    .many .word {
      display: none;
    }
    .cell {
      height: 2rem;
    }
    .many :is(th, td):not(.name, .total) {
      padding-inline: 1px;
    }
    .many .question {
      padding-inline: 0;
    }
    .many .question .title {
      display: block;
      justify-self: center;
      max-width: 100%;
      max-height: 5.25rem;
      font-size: 0.92em;
      line-height: 1;
      text-align: end;
      writing-mode: vertical-rl;
    }
    .many .question b {
      font-size: 0.77em;
    }
  }
  @media (max-height: 500px) {
    thead th,
    thead .name,
    .name {
      position: static;
    }
  }
  @media (forced-colors: active) {
    .wrong {
      border: 3px solid;
      color: CanvasText;
    }
    .blank {
      border: 0;
    }
  }
</style>
