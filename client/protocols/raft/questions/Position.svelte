<script lang="ts">
  import { GENERALS, NAMES, termAt, type Delivery } from '#shared/protocols/raft/position.ts';
  import { positionAfter, type PosedQuestion } from '#shared/protocols/raft/questions/question.ts';
  import { m } from '#messages';
  import RaftBoard from '../board/RaftBoard.svelte';
  import { sentences } from '#client/ui/words/text.ts';

  /** The three logs, and the letter that a question is about. The routes would give away what is committed. */
  let { question }: { question: PosedQuestion } = $props();

  const { prompt, position } = $derived(question);
  const { generals } = $derived(positionAfter(position.moves));
  const servers = $derived(
    GENERALS.map((id) => {
      const { log, term, role } = generals[id];
      return { name: NAMES[id], log, term, role };
    }),
  );

  function letterWords({ kind, from, to, term, step }: Delivery): string {
    const facts = { from: NAMES[from], to: NAMES[to], term };
    const { log } = generals[from];
    const { votedFor, term: own } = generals[to];
    if (kind === 'append') {
      const carries = m.raft_ask_carries({ step, entry: termAt(log, step), previous: termAt(log, step - 1) });
      return sentences([m.raft_ask_append_arrives(facts), carries]);
    }
    const vote = votedFor === null ? [] : [m.raft_ask_has_voted({ ...facts, term: own, who: NAMES[votedFor] })];
    return sentences([...vote, m.raft_ask_request_arrives(facts)]);
  }
</script>

<div class="stack-2">
  <RaftBoard view={{ servers }} />
  {#if 'letter' in prompt}<p>{letterWords(prompt.letter)}</p>{/if}
</div>

<style>
  div {
    --board-size: 0.875em;
  }
</style>
