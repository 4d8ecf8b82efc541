<script lang="ts">
  import type { ConceptStanding } from '#shared/class/evidence/standing.ts';
  import type { EvidenceView } from '#shared/wire/marks-view.ts';
  import { m } from '#messages';
  import QuestionCard from '#client/learning/questions/QuestionCard.svelte';
  import { misconceptionWords, questionWords } from '#client/learning/questions/words.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import { ruleWords } from '#client/ui/words/by-id.ts';
  import EvidenceList from '../../evidence/EvidenceList.svelte';

  /** Why a concept needs work: a sentence to the student, and their own move or answer. */
  interface Props {
    standing: ConceptStanding;
    mistake: EvidenceView | undefined;
  }
  let { standing, mistake }: Props = $props();

  const protocols = offeredProtocols();
  const { misconception, rule, missedIn } = $derived(standing);

  /** A wrong answer's consequence takes a search, so the question is drawn only once it has been unfolded. */
  let open = $state(false);
</script>

{#if misconception}
  <p>{m.own_standing_believes({ belief: misconceptionWords(protocols, misconception) })}</p>
{:else if rule}
  <p>{m.own_standing_broke({ rule: ruleWords(rule) })}</p>
{/if}
{#if mistake && missedIn}
  {const { source } = $derived(mistake)}
  {const work = $derived(
    'meeting' in missedIn ? m.term_meeting(missedIn) : m.term_homework({ number: missedIn.assignment }),
  )}
  <details bind:open>
    <summary class="unfolds muted">
      {(source.kind === 'move' ? m.own_standing_move : m.own_standing_answer)({ work })}
    </summary>
    {#if open && source.kind !== 'move' && source.answered !== null}
      {const { question, option } = $derived(source.answered)}
      <div class="stack-2 one-column">
        <p class="bold breaks">{questionWords(protocols, question)}</p>
        <QuestionCard {question} answer={option} onanswer={() => undefined} />
      </div>
    {:else if open}
      <EvidenceList evidence={[mistake]} isBare />
    {/if}
  </details>
{/if}
