<script lang="ts">
  import { armiesOf, armyOf } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Emblem from '../../parts/Emblem.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import { kindWords, letterLabel, pairLabel } from '../words/letters.ts';
  import type { Round } from './rounds.ts';

  /** A table of an officer's requests and their replies, by ballot number, with a column for each general. */
  let { rounds, armies }: { rounds: readonly Round[]; armies: number } = $props();

  const numbers = $derived([...new Set(rounds.map(({ letter }) => letter.n))]);
</script>

<div class="scrolls">
  <table>
    <thead>
      <tr>
        <td></td>
        {#each armiesOf(armies) as army (army)}
          <th scope="col"><span class="hidden">{seatLabel(`A${army}`)}</span><Emblem {army} /></th>
        {/each}
      </tr>
    </thead>
    {#each numbers as n (n)}
      <tbody>
        <tr class="number"><th scope="rowgroup" colspan={armies + 1}>{m.table_number({ n })}</th></tr>
        {#each rounds.filter(({ letter }) => letter.n === n).reverse() as { letter, places } (letter.id)}
          <tr>
            <th scope="row">
              <span class="hidden">{letterLabel(letter)}</span><span aria-hidden="true">
                {kindWords(letter.kind)}{#if letter.kind === 'accept'}<br />{letter.value}{/if}
              </span>
            </th>
            {#each places as { general, asked, reply } (armyOf(general))}
              <td>
                {#if reply !== null}
                  {kindWords(reply.kind)}
                  {#if reply.kind === 'promise' && reply.accepted !== null}<small>
                      {pairLabel(reply.accepted)}
                    </small>{/if}
                  {#if reply.kind === 'reject'}<small>{m.table_had_promised({ n: reply.promised })}</small>{/if}
                {:else if asked}
                  <span class="hidden">{m.table_no_answer()}</span><span aria-hidden="true">…</span>
                {/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    {/each}
  </table>
</div>
<p class="muted" aria-hidden="true">… {m.table_no_answer_key()}</p>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 0.4rem 0.2rem;
    line-height: 1.25;
    text-align: center;
  }
  tr > :first-child {
    text-align: start;
  }
  tbody tr + tr {
    border-top: 1px solid var(--edge);
  }
  tbody th {
    color: var(--ink-2);
    font-weight: 400;
  }
  .number th {
    padding-top: 0.8rem;
    color: var(--ink);
    font: 700 var(--text-4) / 1.2 var(--font-display);
  }
  td {
    font-weight: 600;
  }
  small {
    display: block;
    font-size: 0.875rem;
    font-weight: 400;
  }
  th > :global(.emblem) {
    width: 1.75rem;
    height: 1.75rem;
  }
</style>
