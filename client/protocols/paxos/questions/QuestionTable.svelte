<script lang="ts">
  import type { WholeTable } from '#shared/class/evidence/teaching.ts';
  import type { PosedQuestion } from '#shared/protocols/paxos/questions/question.ts';
  import { positionTable } from '#shared/protocols/paxos/questions/question-table.ts';
  import type { Table } from '#shared/protocols/paxos/table/table.ts';
  import GameTable from './GameTable.svelte';

  /** The table of a question's letters, or the `whole` table of its game with the question's round outlined. */
  let { question, whole }: { question: PosedQuestion; whole?: WholeTable } = $props();

  const { prompt, position } = $derived(question);
  const n = $derived('n' in prompt ? prompt.n : (position.letters.findLast((letter) => 'n' in letter)?.n ?? null));
</script>

{#if whole}
  <GameTable table={whole as Table} {position} pointed={n} />
{:else if position.letters.length > 1}
  <GameTable table={positionTable(position)} {position} />
{/if}
