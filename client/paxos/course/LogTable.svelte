<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { ballotLabel } from '../words/letters.ts';
  import type { Cell, ReplicaRow } from './log.ts';

  interface Props {
    rows: readonly ReplicaRow[];
    /** The phases that were run for each slot. Without it, the columns aren't slots yet. */
    trips?: readonly (readonly number[])[];
  }
  let { rows, trips }: Props = $props();

  const STATES: Partial<Record<Cell['state'], () => string>> = {
    promised: m.log_cell_promised,
    accepted: m.log_cell_accepted,
    learned: m.question_game_chosen,
  };
</script>

<table>
  <thead>
    <tr>
      <th scope="col" class="side">{trips === undefined ? m.log_replica() : m.log_slot()}</th>
      {#if trips === undefined}
        <th scope="col" colspan={rows[0]?.cells.length}>{m.log_arrival()}</th>
      {:else}
        {#each trips, at (at)}<th scope="col">{at + 1}</th>{/each}
      {/if}
      <th scope="col" class="fare">{m.log_fare()}</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { cells, fare, status }, row (row)}
      <tr class:down={status === 'down'}>
        <th scope="row">
          <span class="replica">
            <Icon name={status === 'down' ? 'close' : status === 'leader' ? 'host' : 'store'} />
            <span class="hidden">{m.log_replica()}</span>{row + 1}
          </span>
          {#if status !== undefined}<small>{status === 'down' ? m.log_down() : m.log_leader()}</small>{/if}
        </th>
        {#each cells as { text, state, n }, at (at)}
          <td>
            <span class="cell {state}">
              {text}
              {#if n !== undefined}<small>{ballotLabel(n)}</small>{/if}
              <span class="hidden">{STATES[state]?.()}</span>
            </span>
          </td>
        {/each}
        <td class="total">{fare}</td>
      </tr>
    {/each}
  </tbody>
  {#if trips !== undefined}
    <tfoot>
      {#each [1, 2] as phase (phase)}
        <tr>
          <th scope="row">{m.log_phase({ phase })}</th>
          {#each trips as phases, at (at)}
            <td>
              <span class="trips">
                {#each phases.filter((one) => one === phase), i (i)}
                  <svg class="trip" viewBox="0 0 24 18" role="img" aria-label={m.log_trip()}>
                    <path d="M4 5.5h15l-4-3M20 12.5H5l4 3" />
                  </svg>
                {/each}
              </span>
            </td>
          {/each}
          <td></td>
        </tr>
      {/each}
    </tfoot>
  {/if}
</table>

<style>
  table {
    width: 100%;
    table-layout: fixed;
    border-collapse: collapse;
    background: var(--raised);
    box-shadow: var(--lift-1);
    font-size: var(--text-1);
  }
  table,
  table :global(*) {
    line-height: 1.15;
  }
  th,
  td {
    position: relative;
    padding: 3px 1px;
    text-align: center;
  }
  thead th,
  tfoot th {
    padding-block: var(--s-1);
    color: var(--ink-2);
    font-weight: 400;
  }
  .side {
    width: 4.5em;
  }
  .fare {
    width: 4em;
  }
  tbody tr,
  tfoot tr {
    border-top: 1px solid var(--edge);
  }
  small {
    display: block;
    font-size: inherit;
    font-weight: 400;
  }
  .replica {
    display: inline-flex;
    align-items: center;
    gap: 2px;
    font-size: 1.15em;
  }
  .total {
    font-size: 1.3em;
    font-weight: 700;
  }
  .down {
    background: var(--sunk);
    color: var(--ink-2);
  }
  .cell {
    display: grid;
    place-content: center;
    height: 3em;
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
    background: var(--slip);
    font-weight: 700;
    transition: background var(--t-mark) var(--ease);
  }
  .plain {
    font-size: 1.3em;
  }
  .empty,
  .unseen {
    border-color: var(--edge);
    background: none;
  }
  .promised {
    border-style: dashed;
    background: none;
    color: var(--ink-2);
  }
  .learned {
    border-color: var(--chosen);
    background: var(--chosen-soft);
  }
  tfoot th {
    height: 2em;
    white-space: nowrap;
  }
  .trips {
    display: flex;
    justify-content: center;
    gap: 1px;
  }
  .trip {
    min-width: 0;
    height: 1.5em;
    border-radius: var(--r-paper);
    background: var(--action);
    fill: none;
    stroke: var(--on-action);
    stroke-width: 1.8;
    stroke-linecap: round;
    stroke-linejoin: round;
    animation: trip var(--t-seal) var(--ease);
  }
  @keyframes trip {
    from {
      scale: 0 1;
    }
  }
  @media (min-width: 901px) {
    table {
      font-size: var(--text-3);
    }
    th,
    td {
      padding: var(--s-2) 3px;
    }
  }
  @media (forced-colors: active) {
    .empty,
    .unseen {
      border: 1px dotted GrayText;
    }
    .learned {
      border: 4px double;
    }
    .down {
      color: GrayText;
    }
    .trip {
      outline: 1px solid;
      stroke: CanvasText;
    }
  }
</style>
