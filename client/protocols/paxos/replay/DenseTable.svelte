<script lang="ts" module>
  import type { Notebook } from '#shared/protocols/paxos/notebook.ts';

  export interface ShownNotebook extends Notebook {
    /** Whether a majority has accepted its pair, or the notebook contradicts the general's letters. */
    readonly look?: 'chosen' | 'conflict' | 'fault' | undefined;
  }
</script>

<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { Acceptor, Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import RoundTable from '../boards/RoundTable.svelte';
  import { ballotLabel } from '../words/letters.ts';

  /** A position on a small screen: the generals' notebooks, with the table of rounds beneath. It fills its container. */
  interface Props extends ComponentProps<typeof RoundTable> {
    /** Null if the reader can't see it. */
    notebookOf: (general: Acceptor) => ShownNotebook | null;
    down?: readonly Seat[];
  }
  let { notebookOf, down = [], ...rounds }: Props = $props();

  const cast = useCast();
  const { generals, you } = $derived(rounds);
  const notebooks = $derived(generals.map(notebookOf));
  const nameOf = (general: Seat): string | null => (general === you ? m.board_you() : cast.player(general));
  let room = $state(0);
</script>

{#snippet blank(notebook: ShownNotebook | null)}
  <span aria-hidden="true">{notebook ? '–' : '?'}</span>
  <span class="hidden">{notebook ? m.general_empty() : m.cell_unknown()}</span>
{/snippet}

<div class="position">
  <table class={['notebooks', { many: generals.length > 3 }]} aria-label={m.replay_show_notebooks()}>
    <thead>
      <tr>
        <td></td>
        {#each generals as general (general)}
          <th scope="col" data-seat={general} class={{ down: down.includes(general) }}>
            <Badge seat={general} size="1.375rem" />
            <span class={['one-line', { hidden: generals.length > 3 }]} data-cuts>
              {nameOf(general) ?? cast.sentence(cast.label(general))}
            </span>
            {#if down.includes(general)}<span class="hidden">{m.raid_down()}</span>{/if}
          </th>
        {/each}
      </tr>
    </thead>
    {#if notebooks.some((notebook) => notebook !== null)}
      <tbody>
        <tr>
          <th scope="row">{m.notebooks_promised()}</th>
          {#each notebooks as notebook, i (i)}
            <td class={{ fault: notebook?.look === 'fault' }}>
              {#if notebook?.promised}{ballotLabel(notebook.promised)}{:else}{@render blank(notebook)}{/if}
            </td>
          {/each}
        </tr>
        <tr class="accepted">
          <th scope="row">{m.notebooks_accepted()}</th>
          {#each notebooks as notebook, i (i)}
            <td class={notebook?.look}>
              {#if notebook?.accepted}
                <b>{ballotLabel(notebook.accepted.n)} {notebook.accepted.value}</b>
              {:else}
                {@render blank(notebook)}
              {/if}
              {#if notebook?.look === 'chosen' || notebook?.look === 'conflict'}
                <span class="hidden">{m.replay_chosen()}</span>
              {/if}
            </td>
          {/each}
        </tr>
      </tbody>
    {/if}
  </table>
  <div class="valley" bind:clientHeight={room}>
    <RoundTable {...rounds} room={room || Infinity} dense />
    {#if rounds.table.length === 0}
      <p>
        {m.replay_no_rounds()}
      </p>
    {/if}
  </div>
</div>

<style>
  .position {
    --gutter: 4.25rem;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
    background: var(--paper);
  }
  /* The columns stand over those of the table of rounds. */
  .notebooks {
    width: 100%;
    margin-bottom: 2px;
    padding-right: 1px;
    border-collapse: separate;
    border-spacing: var(--s-1) 0;
    table-layout: fixed;
    font-size: var(--text-1);
    text-align: center;
  }
  .many {
    border-spacing: 2px 0;
  }
  th,
  td {
    padding: 0;
    line-height: 1.25;
  }
  tr > :first-child {
    width: calc(var(--gutter) - 6px);
    color: var(--ink-2);
    font-weight: 400;
    text-align: start;
  }
  thead th {
    padding-block: 1px;
    white-space: nowrap;
  }
  thead th > :global(*) {
    display: inline-block;
    max-width: calc(100% - 1.75rem);
    vertical-align: middle;
  }
  thead th > :global(.badge) {
    max-width: none;
  }
  tbody td {
    background: var(--notebook);
    box-shadow: inset 0 0 0 1px var(--edge);
    overflow-wrap: anywhere;
  }
  .many .accepted td {
    height: 2.5em;
  }
  tbody .chosen {
    background: var(--chosen-soft);
    box-shadow: inset 0 0 0 1px var(--chosen);
  }
  tbody :is(.conflict, .fault) {
    background: var(--violation-soft);
    box-shadow: inset 0 0 0 1px var(--violation);
  }
  .down {
    color: var(--violation);
    text-decoration: line-through;
  }
  .down :global(.badge) {
    border-radius: 50%;
    outline: 2px dashed var(--violation);
    opacity: 0.6;
  }
  .valley {
    overflow: hidden;
    background: var(--valley);
  }
  .valley p {
    padding: var(--s-4);
    color: var(--on-valley-2);
    font-size: var(--text-2);
    text-align: center;
  }
</style>
