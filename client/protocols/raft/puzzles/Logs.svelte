<script lang="ts">
  import { acceptorOf } from '../../../../shared/engine/game/seats.ts';
  import { GENERALS, NAMES, type General, type Id } from '../../../../shared/protocols/raft/position.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Badge from '../../../ui/parts/Badge.svelte';
  import { placeName } from './words.ts';

  /** Logs with their steps aligned, as the Raft paper draws them. Terms, roles and routes are shown if they are given. */
  interface Props {
    generals: readonly (Pick<General, 'log'> & Partial<Pick<General, 'term' | 'role' | 'route'>>)[];
    names?: readonly string[];
    /** The general whose badge each row wears. */
    badges?: readonly Id[];
    /** The step at which the routes differ. */
    parting?: number | null;
  }
  let { generals, names = NAMES, badges = GENERALS, parting = null }: Props = $props();

  const length = $derived(Math.max(3, ...generals.flatMap(({ log, route = [] }) => [log.length, route.length])));
</script>

<table class:roomy={generals.some(({ term }) => term !== undefined)}>
  <thead>
    <tr>
      <th scope="col">{m.raft_board_logs()}</th>
      {#each { length }, index (index)}<th scope="col">{m.raft_board_step({ step: index + 1 })}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each generals as { log, term, role, route }, id (id)}
      <tr>
        <th scope="row">
          <b><Badge seat={acceptorOf((badges[id] ?? id) + 1)} />{names[id]}</b>
          {#if role !== undefined}<small>{m.raft_board_role({ role })}</small>{/if}
          {#if term !== undefined}<small>{m.raft_board_term({ term })}</small>{/if}
        </th>
        {#each { length }, index (index)}
          {@const [entry, reached] = [log[index], route?.[index]]}
          <td>
            {#key entry?.place}
              <p class="slot" data-term={entry && entry.term % 4}>
                {#if entry}<small>{m.raft_board_term({ term: entry.term })}</small> <b>{placeName(entry)}</b>{/if}
              </p>
            {/key}
            {#if route}
              <p class={['route', reached && ['reached', { parted: index + 1 === parting }]]}>
                {#if reached}{m.raft_board_marched({ who: names[id] ?? '', place: placeName(reached) })}{/if}
              </p>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    border-collapse: separate;
    border-spacing: 3px 1px;
    font-size: var(--size, 0.875em);
    table-layout: fixed;
    text-align: center;
  }
  table * {
    line-height: 1.1;
  }
  th,
  td {
    padding: 0;
    border: 0;
    font-weight: 400;
    text-align: center;
    vertical-align: top;
  }
  th:first-child {
    width: 4.2em;
  }
  .roomy {
    border-spacing: 3px 0.4em;
  }
  .roomy th:first-child {
    width: 5.2em;
  }
  th small {
    display: block;
  }
  small,
  .route {
    font-size: 0.9em;
  }
  th b,
  .slot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: center;
    gap: 0 0.35em;
    min-height: 1.55em;
  }
  th b :global(.badge) {
    width: 1.5em;
    height: 1.5em;
  }
  .slot {
    border: 1px dashed var(--edge);
    border-radius: var(--r-paper);
  }
  .slot[data-term] {
    border: 1px solid var(--ink-2);
    background: var(--tint, var(--slip));
    animation: written var(--t-mark) var(--ease);
  }
  [data-term='2'] {
    --tint: var(--ruling);
  }
  [data-term='3'] {
    --tint: var(--army-3-soft);
  }
  [data-term='0'] {
    --tint: var(--edge);
  }
  .route {
    min-height: 1.2em;
  }
  .reached {
    border-radius: 0 1em 1em 0;
    background: var(--chosen);
    color: #241d14;
    letter-spacing: -0.03em;
    animation: written var(--t-mark) var(--ease);
  }
  .parted {
    outline: 2px solid var(--violation);
    background: var(--violation);
    color: var(--paper);
  }
  @keyframes written {
    from {
      clip-path: inset(0 100% 0 0);
    }
    to {
      clip-path: inset(0);
    }
  }
</style>
