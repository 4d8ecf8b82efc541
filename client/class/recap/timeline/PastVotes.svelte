<script lang="ts">
  import type { PastVote } from '#shared/wire/meeting-view.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import Fold from '#client/ui/parts/Fold.svelte';
  import WithAnyProtocol from '#client/ui/parts/WithAnyProtocol.svelte';
  import PositionView from '#client/learning/questions/PositionView.svelte';
  import VoteOptions from '#client/learning/questions/VoteOptions.svelte';
  import { questionSummary, questionWords } from '#client/learning/questions/words.ts';
  import AnswerText from '#client/learning/questions/AnswerText.svelte';
  import PastReasons from './PastReasons.svelte';

  let { votes, protocol, open = false }: { votes: readonly PastVote[]; protocol: string; open?: boolean } = $props();

  const protocols = offeredProtocols();

  function resultOf({ section, question, first, second, reasons }: PastVote): string {
    const rounds = [first, second].flatMap((tally) => {
      const all = Object.values(tally).reduce((sum, count) => sum + count, 0);
      return all === 0 ? [] : m.meetings_right({ count: tally[question.key] ?? 0, all });
    });
    const written = reasons && m.reasons_heading({ count: reasons.length });
    return [section, rounds.join(' → '), written].filter(Boolean).join(' · ');
  }
</script>

<WithAnyProtocol of={{ protocol }}>
  {#each votes as vote (vote.number)}
    {const { number, question } = $derived(vote)}
    {const summary = $derived(questionSummary(protocols, question))}
    {const words = $derived(questionWords(protocols, question))}
    <Fold beside={resultOf(vote)} {open}>
      {#snippet heading()}
        {#if vote.title}<bdi>{vote.title}</bdi>{:else}<AnswerText of={question} text={summary || words} />{/if}
      {/snippet}
      <div class="stack-2 breaks" style:padding-top="var(--s-3)">
        {#if words !== (vote.title ?? summary)}<p class="bold">{words}</p>{/if}
        <PositionView {question} />
        <VoteOptions
          discussion={{ number, question, stage: 'revealed', played: false, outcome: { ...vote, origin: null } }}
        />
        {#if vote.reasons}<PastReasons {question} reasons={vote.reasons} />{/if}
      </div>
    </Fold>
  {/each}
</WithAnyProtocol>
