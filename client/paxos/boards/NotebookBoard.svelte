<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import Term from '../../parts/Term.svelte';
  import type { Column } from './past-notebook-entries.ts';
  import Panel from '../../parts/Panel.svelte';
  import Icon from '../../parts/Icon.svelte';
  import SeatName from '../../parts/SeatName.svelte';
  import type { NotebookRow } from './game-boards.ts';
  import { notebookWords } from '../words/letters.ts';

  /** Each general's notebook, with struck-out entries. It also shows the required state if the notebook differs. */
  let { rows }: { rows: readonly NotebookRow[] } = $props();
</script>

{#snippet written({ struck, standing }: Column)}
  <td class="hand large">
    {#each struck as entry, i (i)}
      <s class="struck">
        <span class="hidden">{m.general_struck({ entry })}</span><span aria-hidden="true">{entry}</span>
      </s>
    {/each}
    {#if standing === ''}<span class="empty quiet">{m.general_empty()}</span>{:else}<span class="standing">
        {standing}
      </span>{/if}
  </td>
{/snippet}

<Panel heading={m.watch_notebooks()} term="storage">
  <table>
    <thead>
      <tr>
        <td class="muted"><Term of="acceptor" below /></td>
        <th class="muted small" scope="col">{m.replay_promised()}<Term of="ballot" below /></th>
        <th class="muted small" scope="col">{m.replay_accepted()}<Term of="value" below /></th>
      </tr>
    </thead>
    <tbody>
      {#each rows as { seat, history, owed } (seat)}
        <tr>
          <th scope="row"><SeatName who={seat} /></th>
          {@render written(history.promised)}
          {@render written(history.accepted)}
        </tr>
        {#if owed !== null}
          <tr class="owed fault-text">
            <td colspan="3"><Icon name="warn" /> {m.watch_owed({ duty: notebookWords(owed) })}</td>
          </tr>
        {/if}
      {/each}
    </tbody>
  </table>
</Panel>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
  }
  thead th {
    padding-bottom: var(--s-1);
    font-weight: 400;
    text-align: left;
  }
  tbody th,
  td {
    padding: var(--s-2) var(--s-3) var(--s-2) 0;
    text-align: left;
    vertical-align: middle;
  }
  td:last-child {
    padding-right: 0;
  }
  tbody tr {
    border-top: 1px solid var(--edge);
  }
  tbody th {
    width: 1%;
  }
  /* A long history wraps between entries. */
  s,
  .standing {
    display: inline-block;
    white-space: nowrap;
  }
  s {
    padding: 0 0.15rem;
  }
  .empty {
    font-weight: 400;
  }
  .owed {
    border-top: 0;
    font-weight: 600;
  }
  .owed td {
    padding-top: 0;
  }
  .owed :global(.icon) {
    width: 1rem;
    height: 1rem;
    vertical-align: -0.15rem;
  }
</style>
