<script lang="ts">
  import type { AskView, DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import AnswerTable from './AnswerTable.svelte';
  import { askResults } from './ask-results.ts';

  /** Earlier questions, newest first. */
  let { view, asks }: { view: DeskView; asks: readonly AskView[] } = $props();

  const all = $derived(asks.toReversed().map((ask) => ({ ask: ask.ask, results: askResults(ask) })));
</script>

<Fold heading={m.board_ask_earlier()}>
  <ul>
    {#each all as { ask, results } (ask)}
      <li>
        <p class="wrap-0-3">
          <b>{m.board_ask_heading({ ask })}</b>
          <span>{m.board_ask_count({ answered: results.total.answered, asked: results.total.asked })}</span>
          <span>{m.board_ask_all_right({ count: results.allRight.length })}</span>
        </p>
        <AnswerTable {results} rooms={view.rooms} />
      </li>
    {/each}
  </ul>
</Fold>

<style>
  li {
    padding: var(--s-3) 0;
    border-top: 1px solid var(--edge);
  }
</style>
