<script lang="ts">
  import type { WholeTable } from '../../../../shared/class/model/discussion.ts';
  import { acceptorsOf } from '../../../../shared/engine/game/seats.ts';
  import type { PosedQuestion } from '../../../../shared/protocols/paxos/questions/question.ts';
  import { questionTable } from '../../../../shared/protocols/paxos/table/asked.ts';
  import type { Table } from '../../../../shared/protocols/paxos/table/table.ts';
  import RoundTable from '../boards/RoundTable.svelte';

  /** The table of a question's seat, or the `whole` table of its game with the question's round outlined. */
  let { question, whole }: { question: PosedQuestion; whole?: WholeTable } = $props();

  const { prompt, position } = $derived(question);
  const generals = $derived(acceptorsOf(position.armies));
  const n = $derived('n' in prompt ? prompt.n : (position.letters.findLast((letter) => 'n' in letter)?.n ?? null));
</script>

<div class:many={generals.length > 3}>
  {#if whole}
    <RoundTable table={whole as Table} {generals} headed pointed={n} room={440} slack={10_000} />
  {:else}
    <RoundTable table={questionTable(question)} {generals} headed you={position.seat} />
  {/if}
</div>

<style>
  /* A question is about as wide as a phone, even on a laptop. */
  div {
    --text-5: var(--text-4);
    --text-3: var(--text-2);
  }
  div > :global(.rounds.headed) {
    --gutter: 3.875rem;
  }
  div :global(td > .cell) {
    padding-block: 3px;
  }
  div:not(.many) :global(td > .broke) {
    padding-inline: var(--s-1);
  }
  div :global(small),
  .many :global(td b) {
    font-size: var(--text-1);
  }
  .many :global(td b > .icon) {
    display: none;
  }
</style>
