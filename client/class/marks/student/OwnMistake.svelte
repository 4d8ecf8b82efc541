<script lang="ts">
  import type { ConceptStanding } from '#shared/class/evidence/standing.ts';
  import type { EvidenceView } from '#shared/wire/marks-view.ts';
  import { m } from '#messages';
  import { misconceptionWords } from '#client/learning/questions/words.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import { ruleWords } from '#client/ui/words/by-id.ts';
  import EvidenceList from '../../evidence/EvidenceList.svelte';

  /** Why a concept needs work: a sentence to the student, and their own move or answer. */
  interface Props {
    standing: ConceptStanding;
    mistake: EvidenceView | undefined;
    open: boolean;
  }
  let { standing, mistake, open = $bindable() }: Props = $props();

  const protocols = offeredProtocols();
  const { misconception, rule, missedIn } = $derived(standing);
</script>

{#if misconception}
  <p>{m.own_standing_believes({ belief: misconceptionWords(protocols, misconception) })}</p>
{:else if rule}
  <p>{m.own_standing_broke({ rule: ruleWords(rule) })}</p>
{/if}
{#if mistake && missedIn}
  {const work = $derived(
    'meeting' in missedIn ? m.term_meeting(missedIn) : m.term_homework({ number: missedIn.assignment }),
  )}
  <details bind:open>
    <summary class="unfolds muted">
      {(mistake.source.kind === 'move' ? m.own_standing_move : m.own_standing_answer)({ work })}
    </summary>
    <!-- The sentence above has said what the student believes. -->
    {#if open}<EvidenceList evidence={[{ ...mistake, misconception: null }]} isBare />{/if}
  </details>
{/if}
