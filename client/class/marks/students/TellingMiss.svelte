<script lang="ts">
  import type { ConceptStanding } from '#shared/class/evidence/standing.ts';
  import { leadsToBreaking, sidesOf, type Concept } from '#shared/learning/questions/concepts.ts';
  import type { EvidenceView, StudentWorkView } from '#shared/wire/marks-view.ts';
  import { m } from '#messages';
  import AnswerText from '#client/learning/questions/AnswerText.svelte';
  import PositionView from '#client/learning/questions/PositionView.svelte';
  import { optionSummary, questionWords } from '#client/learning/questions/words.ts';
  import { offeredProtocols } from '#client/protocol.ts';
  import MoveEvidence from '../../evidence/MoveEvidence.svelte';

  /** The one miss that best shows what a student believes: their own move if one follows from that belief, or else an answer. */
  let { work, concept, standing }: { work: StudentWorkView['work']; concept: Concept; standing: ConceptStanding } =
    $props();

  const protocols = offeredProtocols();
  const misses = $derived(
    work.flatMap(({ evidence }) => evidence).filter((one) => one.concept === concept && one.outcome === 'wrong'),
  );
  const isAnswer = ({ source }: EvidenceView): boolean => source.kind !== 'move' && source.answered !== null;
  const believed = $derived(misses.filter((one) => isAnswer(one) && one.misconception === standing.misconception));

  /** Such a question is about the concept's own decision, and not about an exception such as too few promises. */
  function hasSidedKey({ source }: EvidenceView): boolean {
    const key = source.kind === 'move' ? undefined : source.answered?.question.key;
    return key !== undefined && Boolean(sidesOf(protocols, concept)?.ofOption(concept, key));
  }

  function isTellingMove({ source }: EvidenceView): boolean {
    if (source.kind !== 'move' || source.rule === null) return false;
    const { misconception, rule } = standing;
    return misconception ? leadsToBreaking(protocols, misconception, source.rule) : source.rule === rule;
  }
  const { source } = $derived(
    misses.findLast(isTellingMove) ??
      believed.findLast(hasSidedKey) ??
      believed.at(-1) ??
      misses.findLast(isAnswer) ?? { source: undefined },
  );
</script>

{#if source?.kind === 'move'}
  <div class="miss stack-2 one-column"><MoveEvidence {source} {concept} /></div>
{:else if source?.answered}
  {const { question, option } = $derived(source.answered)}
  <div class="miss stack-2 one-column">
    <PositionView {question} />
    <p class="breaks"><AnswerText of={question} text={questionWords(protocols, question)} /></p>
    <dl class="breaks">
      <dt class="muted">{m.marks_answered()}</dt>
      <dd class="wrong bold"><AnswerText of={question} text={optionSummary(protocols, question, option)} /></dd>
      <dt class="muted">{m.marks_right_answer()}</dt>
      <dd class="bold"><AnswerText of={question} text={optionSummary(protocols, question, question.key)} /></dd>
    </dl>
  </div>
{/if}

<style>
  .miss {
    /* The position is drawn for a whole screen, so its type is a step or two smaller here. */
    --text-2: var(--text-1);
    --text-3: var(--text-1);
    --text-4: var(--text-1);
    --text-5: var(--text-1);
    padding: var(--s-2);
    border-radius: var(--r-control);
    background: var(--paper);
    font-size: var(--text-2);
    line-height: 1.3;
  }
  .miss :global(.papers > *) {
    flex-basis: 10rem;
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-1) var(--s-2);
  }
  .wrong {
    color: var(--away);
  }
</style>
