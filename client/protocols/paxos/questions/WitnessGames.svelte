<script lang="ts">
  import type { Question } from '#shared/protocols/paxos/questions/question.ts';
  import { witnessTable } from '#shared/protocols/paxos/questions/question-table.ts';
  import { m } from '#messages';
  import GameTable from './GameTable.svelte';

  /** Two games that look the same from one seat. */
  let { question }: { question: Question } = $props();

  const { position, explanation } = $derived(question);
</script>

<div class="stack-2 one-column">
  <p>{m.question_games()}</p>
  {#each explanation.witnesses ?? [] as game, index (index)}
    <figure class="stack-1 one-column">
      <figcaption class="bold">{index === 0 ? m.question_game_yes() : m.question_game_no()}</figcaption>
      {#if game.length === 0}
        <p class="muted">{m.question_game_empty()}</p>
      {:else}
        <GameTable table={witnessTable(game, position.armies)} {position} />
      {/if}
    </figure>
  {/each}
</div>
