<script lang="ts">
  import type { ClassNeed } from '#shared/class/marks/standings/class-needs.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { misconceptionWords } from '#client/learning/questions/words.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { faultWords } from '../../evidence/standing-words.ts';

  /** What a class should revisit: each concept, how many students it concerns, and for the first few what they seem to believe. */
  interface Props {
    needs: readonly ClassNeed[];
    /** Lists the students who need work on a concept. Only for needs as they are now. */
    onstudents?: ((concept: Concept) => void) | undefined;
  }
  let { needs, onstudents }: Props = $props();

  /** In a large class somebody needs work on every concept, and the list must stay short. */
  const MAX_CAUSES = 5;

  const protocols = offeredProtocols();

  function countWords({ needWork, missedBy }: ClassNeed): string {
    return needWork > 0 ? m.concepts_need_work({ count: needWork }) : m.diagnosis_missed({ count: missedBy.length });
  }

  function causeWords({ misconception, believers: count, rule }: ClassNeed): string {
    if (misconception === null) return faultWords(protocols, { rule });
    return m.diagnosis_believe({ count, belief: misconceptionWords(protocols, misconception) });
  }
</script>

<ol class="stack-3">
  {#each needs as need, i (need.concept)}
    <li>
      <p class="line-1-2">
        <b>{conceptWords(need.concept)}</b>
        {#if need.isHarmful}<span class="harm small soft-bad">{m.diagnosis_harm()}</span>{/if}
        {#if onstudents && need.needWork > 0}
          <button class="count bare-button text-button" onclick={() => onstudents(need.concept)}>
            {countWords(need)}
          </button>
        {:else}
          <span class="count">{countWords(need)}</span>
        {/if}
      </p>
      {#if i < MAX_CAUSES}<p class="cause muted">{causeWords(need)}</p>{/if}
    </li>
  {/each}
</ol>

<style>
  li {
    max-width: 36rem;
    padding-inline-start: var(--s-3);
    border-inline-start: 3px solid var(--away);
  }
  .line-1-2 {
    row-gap: 0;
  }
  .harm {
    padding-inline: var(--s-2);
    border-radius: var(--r-round);
  }
  .count {
    margin-inline-start: auto;
    color: var(--away);
    font-weight: 600;
  }
  .cause:lang(en) {
    line-height: 1.3;
  }
</style>
