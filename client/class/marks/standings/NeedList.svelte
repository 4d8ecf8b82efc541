<script lang="ts">
  import type { ClassNeed } from '#shared/class/marks/standings/class-needs.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { misconceptionWords } from '#client/learning/questions/words.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';
  import { faultWords } from '../../evidence/standing-words.ts';

  /** What a class should revisit: each concept, how many students it concerns, and what they seem to believe. */
  interface Props {
    needs: readonly ClassNeed[];
    /** Lists the students who need work on a concept. Only for needs as they are now. */
    onstudents?: (concept: Concept) => void;
  }
  let { needs, onstudents }: Props = $props();

  const protocols = offeredProtocols();

  function countWords({ met, needWork, missedBy }: ClassNeed): string {
    return needWork > 0
      ? m.diagnosis_need_work({ needWork, met })
      : m.diagnosis_missed({ missed: missedBy.length, met });
  }

  function causeWords({ misconception, believers: count, rule }: ClassNeed): string {
    if (misconception === null) return faultWords(protocols, { rule });
    return m.diagnosis_believe({ count, belief: misconceptionWords(protocols, misconception) });
  }
</script>

<ol class="stack-2">
  {#each needs as need (need.concept)}
    <li>
      <p class="spread">
        <b>{conceptWords(need.concept)}</b>
        {#if onstudents && need.needWork > 0}
          <button class="count bare-button text-button" onclick={() => onstudents(need.concept)}>
            {countWords(need)}
          </button>
        {:else}
          <span class="count">{countWords(need)}</span>
        {/if}
      </p>
      <p class="cause muted">
        {causeWords(need)}{#if need.isHarmful}{sentenceGap()}<span class="fault-text">{m.diagnosis_harm()}</span>{/if}
      </p>
    </li>
  {/each}
</ol>

<style>
  li {
    max-width: 36rem;
    padding-inline-start: var(--s-3);
    border-inline-start: 3px solid var(--away);
  }
  .spread {
    column-gap: var(--s-3);
  }
  .count {
    color: var(--away);
    font-weight: 600;
  }
  .cause:lang(en) {
    line-height: 1.3;
  }
</style>
