<script lang="ts">
  import type { ClassNeed } from '#shared/class/marks/standings/class-needs.ts';
  import { misconceptionWords } from '#client/learning/questions/words.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import { conceptWords } from '#client/ui/words/by-id.ts';

  let { needs }: { needs: readonly ClassNeed[] } = $props();

  const protocols = offeredProtocols();

  function countWords({ met, needWork, missedBy: { length: missed } }: ClassNeed): string {
    if (missed === needWork) return m.diagnosis_need_work({ needWork, met });
    return needWork === 0 ? m.diagnosis_missed({ missed, met }) : m.diagnosis_both({ missed, needWork, met });
  }
</script>

<ol class="stack-1">
  {#each needs as need (need.concept)}
    <li>
      <b>{conceptWords(need.concept)}</b> · {countWords(need)}
      {#if need.isHarmful}· <span class="fault-text">{m.diagnosis_harm()}</span>{/if}
      {#if need.misconception !== null}
        <p class="small muted">{m.quiz_belief({ belief: misconceptionWords(protocols, need.misconception) })}</p>
      {/if}
    </li>
  {/each}
</ol>
