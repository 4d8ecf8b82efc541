<script lang="ts">
  import type { WholeTable } from '#shared/class/evidence/teaching.ts';
  import { isOwn, type PosedClassQuestion } from '#shared/class/base/questions.ts';
  import { presenterOf } from '#client/learning/questions/words.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';

  let { question, whole }: { question: PosedClassQuestion; whole: WholeTable } = $props();

  const protocols = offeredProtocols();
</script>

{#if !isOwn(question)}
  {const Table = $derived(presenterOf(protocols, question.concept)?.Table)}
  <figure class="stack-1 one-column">
    <figcaption class="small">{m.discuss_whole()}</figcaption>
    {#if Table}<Table {question} {whole} />{/if}
  </figure>
{/if}
