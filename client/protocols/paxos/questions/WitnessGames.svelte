<script lang="ts">
  import { acceptorOf, armiesOf, quorumOf } from '../../../../shared/engine/game/seats.ts';
  import { votesSeen } from '../../../../shared/protocols/paxos/questions/knowledge.ts';
  import type { Ballot, Question } from '../../../../shared/protocols/paxos/questions/question.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Emblem from '../../../ui/parts/Emblem.svelte';
  import { seatLabel } from '../../../ui/words/seats.ts';
  import { ballotLabel } from '../words/letters.ts';

  /** Two games that look the same from one seat. Each has a row for every number and a column for every general. */
  let { question }: { question: Question } = $props();

  const { position } = $derived(question);
  const witnesses = $derived(question.explanation.witnesses ?? []);

  const armies = $derived(armiesOf(position.armies));
  const seen = $derived(votesSeen(position));

  function cellOf({ n, value, promised, accepted }: Ballot, army: number): { text: string; unseen: boolean } | null {
    if (value !== null && accepted.includes(army)) {
      return { text: value, unseen: !seen.some(({ pair, generals }) => pair.n === n && generals.includes(army)) };
    }
    if (!promised.includes(army)) return null;
    const from = acceptorOf(army);
    const unseen = !position.letters.some((one) => one.kind === 'promise' && one.n === n && one.from === from);
    return { text: m.letter_kind_promise(), unseen };
  }
</script>

<div class="stack-2">
  <p>{m.question_games()}</p>
  <div class="games" style:--armies={position.armies}>
    {#each witnesses as game, index (index)}
      <table>
        <caption class="bold">{index === 0 ? m.question_game_yes() : m.question_game_no()}</caption>
        <thead>
          <tr>
            <th scope="col"><span class="hidden">{m.question_game_number()}</span></th>
            {#each armies as army (army)}
              <th scope="col"><Emblem {army} /><span class="hidden">{seatLabel(acceptorOf(army))}</span></th>
            {/each}
          </tr>
        </thead>
        <tbody>
          {#each game as ballot (ballot.n)}
            {@const chosen = !ballot.future && ballot.accepted.length >= quorumOf(position.armies)}
            <tr class:chosen>
              <th scope="row">
                {ballotLabel(ballot.n)}
                {#if chosen}<small>{m.question_game_chosen()}</small>{/if}
                {#if ballot.future}<small>{m.question_game_next()}</small>{/if}
              </th>
              {#each armies as army (army)}
                {@const cell = cellOf(ballot, army)}
                <td>
                  {#if cell !== null}
                    <span class="cell" class:unseen={cell.unseen}>{cell.text}</span>
                    {#if cell.unseen}<span class="hidden">({m.question_game_hidden()})</span>{/if}
                  {/if}
                </td>
              {/each}
            </tr>
          {:else}
            <tr><td class="muted" colspan={armies.length + 1}>{m.question_game_empty()}</td></tr>
          {/each}
        </tbody>
      </table>
    {/each}
  </div>
  <p class="muted small">{m.question_game_key()}</p>
</div>

<style>
  .games {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 4rem + var(--armies) * 3rem), 1fr));
    align-items: start;
    gap: var(--s-3);
  }
  table {
    width: 100%;
    table-layout: fixed;
    border-collapse: collapse;
    font-size: var(--text-1);
    line-height: 1.3;
  }
  caption {
    border-bottom: 1px solid var(--edge);
    text-align: start;
  }
  th,
  td {
    position: relative;
    padding: 2px;
    text-align: center;
  }
  th:first-child {
    width: 4.75rem;
    text-align: start;
  }
  th :global(.emblem) {
    display: block;
    width: 1.25rem;
    height: 1.25rem;
    margin-inline: auto;
  }
  small {
    font-size: inherit;
    font-weight: 400;
  }
  .cell {
    display: block;
    border: 1px solid var(--ink-2);
    border-radius: var(--r-paper);
    background: var(--slip);
    overflow-wrap: anywhere;
  }
  .unseen {
    border-style: dashed;
    background: none;
  }
  .chosen {
    background: var(--chosen-soft);
  }
  @media (forced-colors: active) {
    .chosen {
      outline: 3px double;
      outline-offset: -3px;
    }
  }
</style>
