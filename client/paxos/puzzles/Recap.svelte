<script lang="ts">
  import { PUZZLE_IDS } from '../../../shared/paxos/puzzles/puzzles.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { puzzleWords } from './texts.ts';

  /** The six repairs that add up to Paxos, each beside the failure that it prevents. */
  const FAILURES = [
    m.puzzle_recap_accept_everything,
    m.puzzle_recap_first_order_wins,
    m.puzzle_recap_no_report,
    m.puzzle_recap_one_reply,
    m.puzzle_recap_no_promise,
    m.puzzle_recap_first_report,
  ];
</script>

<ol class="stack-1" aria-label={m.puzzle_recap()}>
  {#each PUZZLE_IDS.slice(0, FAILURES.length) as id, index (id)}
    <li>
      <b>{puzzleWords(id).earned}</b>
      <p class="small muted">{FAILURES[index]?.()}</p>
    </li>
  {/each}
</ol>
