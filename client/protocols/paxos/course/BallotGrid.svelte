<script lang="ts">
  import { acceptorOf } from '../../../../shared/engine/game/seats.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Emblem from '../../../ui/parts/Emblem.svelte';
  import Icon from '../../../ui/parts/Icon.svelte';
  import { seatLabel } from '../../../ui/words/seats.ts';
  import { ballotLabel, pairLabel } from '../words/letters.ts';
  import { CHOSEN, GENERALS, reportsOf, type Row } from './induction.ts';

  /** Who accepted what: a row for each number and a column for each general. */
  interface Props {
    rows: readonly Row[];
    generals?: readonly number[];
    /** The number of the chosen row. */
    chosenAt?: number;
    /** Marks the chosen row, and the rows that follow from it. */
    marked: boolean;
    /** The generals whom the next ballot asks. Null hides that ballot's row. */
    asked: readonly number[] | null;
    /** A wrong value, shown as if the asked generals had accepted it. */
    rival: string | null;
    /** Lets the student pick whom to ask. */
    onask: ((general: number) => void) | undefined;
  }
  let { rows, generals = GENERALS, chosenAt = CHOSEN.n, marked, asked, rival, onask }: Props = $props();

  const reports = $derived(reportsOf(rows, asked ?? []));
</script>

<table>
  <caption class="hidden">{m.highest_grid()}</caption>
  <thead>
    <tr>
      <th scope="col"><span class="hidden">{m.question_game_number()}</span></th>
      {#each generals as general (general)}
        <th scope="col"><Emblem army={general} /><span class="hidden">{seatLabel(acceptorOf(general))}</span></th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as { n, value, accepted } (n)}
      {@const chosen = marked && n === chosenAt}
      <tr class:chosen class:bound={marked && n >= chosenAt}>
        <th scope="row">
          {ballotLabel(n)}
          {#if chosen}<svg role="img" aria-label={m.question_game_chosen()}><use href="#lozenge" /></svg>{/if}
        </th>
        {#each generals as general (general)}
          {@const reported = reports.get(general)?.n}
          <td class:trail={reported !== undefined && reported < n}>
            {#if accepted.includes(general)}
              <span class="vote" class:reported={reported === n} class:faded={reports.size > 0 && reported !== n}>
                {value}
              </span>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
    {#if asked !== null}
      <tr class="next" class:broken={rival !== null}>
        <th scope="row">
          {ballotLabel(rows.length + 1)}{#if rival !== null}<Icon name="warn" />{/if}
        </th>
        {#each generals as general (general)}
          {@const report = reports.get(general) ?? null}
          {@const who = seatLabel(acceptorOf(general))}
          <td>
            {#if onask !== undefined}
              <button
                class="button"
                aria-pressed={report !== null}
                aria-label={report === null ? m.highest_ask_general({ who }) : `${who}: ${pairLabel(report)}`}
                onclick={() => onask(general)}
              >
                {#if report === null}{m.highest_ask()}{:else}<small>{ballotLabel(report.n)}</small> {report.value}{/if}
              </button>
            {:else if report !== null}
              <span class="vote report">
                {#if rival === null}<small>{ballotLabel(report.n)}</small> {report.value}{:else}{rival}{/if}
              </span>
            {:else if asked.length === 0}
              <span class="muted">?</span>
            {/if}
          </td>
        {/each}
      </tr>
    {/if}
  </tbody>
</table>

<style>
  table {
    --row: 1.7rem;
    width: 100%;
    table-layout: fixed;
    border-collapse: collapse;
    background: var(--raised);
    box-shadow: var(--lift-1);
  }
  table,
  table :global(*) {
    line-height: 1.15;
  }
  th,
  td {
    position: relative;
    height: var(--row);
    padding: 2px;
    text-align: center;
  }
  th:first-child {
    width: 3.5em;
    padding-inline: var(--s-2) 0;
    text-align: start;
    white-space: nowrap;
  }
  thead :global(.emblem) {
    display: block;
    margin: 2px auto;
  }
  tbody tr {
    border-top: 1px solid var(--edge);
    animation: appear var(--t-seal) var(--ease);
  }
  tbody th :global(svg) {
    width: 0.9em;
    height: 0.9em;
    vertical-align: -0.1em;
  }
  .chosen {
    background: var(--chosen-soft);
  }
  .bound th {
    box-shadow: inset 3px 0 var(--action);
  }
  .vote {
    display: grid;
    place-content: center;
    min-height: calc(var(--row) - 5px);
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
    background: var(--slip);
    font-weight: 600;
  }
  .faded {
    border-color: transparent;
    background: none;
    color: var(--ink-3);
    font-weight: 400;
  }
  .reported {
    border-color: var(--action);
    box-shadow: 0 0 0 1px var(--action);
  }
  /* A line from a vote down to its report. */
  .trail {
    background: linear-gradient(var(--action), var(--action)) center / 2px 100% no-repeat;
  }
  .button,
  .report {
    display: grid;
    place-content: center;
    gap: 0;
    width: 100%;
    min-height: var(--touch);
    padding: 0;
    border-radius: var(--r-control);
  }
  .button[aria-pressed='true'],
  .report {
    border-color: var(--action);
    background: var(--action);
    color: var(--on-action);
  }
  small {
    font-size: var(--text-1);
  }
  .broken {
    background: var(--violation-soft);
    color: var(--violation);
  }
  .broken .report {
    border-color: currentColor;
    background: var(--slip);
    color: inherit;
  }
  @keyframes appear {
    from {
      translate: 0 -0.4rem;
    }
  }
  @media (min-width: 901px) {
    table {
      --row: 3rem;
      font-size: var(--text-3);
    }
  }
  @media (forced-colors: active) {
    .chosen {
      border: 4px double;
    }
    .bound th {
      border-left: 4px solid Highlight;
    }
    .faded {
      border: 0;
    }
    .reported,
    .report {
      border: 3px solid Highlight;
    }
    .trail {
      forced-color-adjust: none;
      background-image: linear-gradient(Highlight, Highlight);
      color: CanvasText;
    }
    .broken .report {
      border-style: dashed;
    }
  }
</style>
