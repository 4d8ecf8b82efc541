<script lang="ts">
  import { questionWords, rightWords, saidWords, truthWords, whyClass } from '../../words/class-answers.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import { QUESTIONS, type Question } from '../../../shared/class/grade-guess.ts';
  import type { AskResults, Said } from './ask-results.ts';

  interface Props {
    results: AskResults;
    /** All rooms of the class. Their order gives their numbers. */
    rooms: readonly string[];
  }
  let { results, rooms }: Props = $props();
</script>

{#snippet cell(said: Said, question: Question)}
  <!-- Some questions are skipped: a student who says that no time is chosen is not asked which. -->
  {#if said.given[question] > 0}
    {@const words = saidWords({ ...said, values: Object.fromEntries(said.values) }, question)}
    {@const all = said.right[question] === said.given[question]}
    <span class="right" class:all>
      {#if all}<Icon name="check" />{/if}
      {rightWords(said, question)}
    </span>
    {#if words !== null}<span class="small quiet">{words}</span>{/if}
  {/if}
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, and holds nothing that takes the focus) -->
<div class="scrolls" tabindex="0" role="region" aria-label={m.board_ask_table()}>
  <table>
    <caption class="hidden">{m.board_ask_table()}</caption>
    <thead>
      <tr>
        <th class="muted small" scope="col">{m.board_ask_col_room()}</th>
        <th class="muted small" scope="col">{m.board_ask_col_answered()}</th>
        {#each QUESTIONS as question (question)}<th class="muted small" scope="col">
            {questionWords(question)}
          </th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each results.rooms as one (one.room)}
        <tr>
          <th scope="row">{m.board_room({ number: rooms.indexOf(one.room) + 1 })}</th>
          <td>{one.answered}/{one.asked}</td>
          {#each QUESTIONS as question (question)}
            <td>
              <span>
                <span class="small">{m.class_line_truth()}</span>
                <b class="heading-3">{truthWords(one.truth, question)}</b>
              </span>{@render cell(one, question)}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
    <tfoot>
      <tr>
        <th scope="row">{m.board_ask_whole_class()}</th>
        <td>{results.total.answered}/{results.total.asked}</td>
        {#each QUESTIONS as question (question)}<td>{@render cell(results.total, question)}</td>{/each}
      </tr>
    </tfoot>
  </table>
</div>
<p>{whyClass(results.rooms.map(({ truth }) => truth))}</p>

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    text-align: start;
  }
  th,
  td {
    padding: var(--s-1) var(--s-3) var(--s-1) 0;
    border-top: 1px solid var(--edge);
    text-align: start;
    vertical-align: top;
  }
  tbody th,
  tfoot th {
    white-space: nowrap;
  }
  thead th {
    border-top: 0;
    font-weight: 600;
  }
  td > * {
    display: block;
  }
  td .right {
    display: flex;
    align-items: center;
    gap: 0.3rem;
    white-space: nowrap;
  }
  .right :global(.icon) {
    width: 1rem;
    height: 1rem;
  }
  .all {
    color: var(--army-3);
    font-weight: 600;
  }
  tfoot {
    border-top: 2px solid var(--line);
  }
</style>
