<script lang="ts">
  import type { Question } from '#shared/protocols/two-phase-commit/questions/question.ts';
  import { m } from '#messages';
  import SeatName from '#client/ui/parts/SeatName.svelte';
  import { stateWords } from '../words.ts';

  /** Every camp's notebook in two games that look the same from one seat. The differences are in bold. */
  let { question }: { question: Question } = $props();

  const [yes, no] = $derived(question.explanation.witnesses ?? [[], []]);
</script>

<div class="stack-2">
  <p>{m.question_games()}</p>
  <table class="plain-table">
    <thead class="bold">
      <tr>
        <td></td>
        <th scope="col">{m.question_game_yes()}</th>
        <th scope="col">{m.question_game_no()}</th>
      </tr>
    </thead>
    <tbody>
      {#each yes as { seat, state }, index (seat)}
        {const other = $derived(no[index]?.state ?? state)}
        <tr class={{ bold: other !== state }}>
          <th scope="row" class="capital"><SeatName who={seat} /></th>
          <td>{stateWords(state)}</td>
          <td>{stateWords(other)}</td>
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="muted small">{m.tpc_question_games_key()}</p>
</div>
